#include "core/script/interpreter/modules.h"

#include <algorithm>
#include <string>
#include <utility>
#include <vector>

#include "core/base/names.h"
#include "core/run/script_bundle.h"
#include "core/script/embedded_texts.h"
#include "core/script/interpreter/interpreter_machine.h"

namespace netsplit::script {
namespace {

constexpr std::string_view parts_folder = "netsplit/parts/";
constexpr std::string_view entry_module = "netsplit/entry";  // see core/run/script_bundle.cpp

// The module of a bundled file is named "PATH@protocol.js", and keeps the bundle's line numbers.
// Its errors are then located like those of the script itself.
std::string bundled_suffix() { return std::string("@") + script_file_name; }

char* module_name(JSContext* context, const char* importer, const char* specifier, void*) {
  const std::string_view from = importer;
  const std::string_view name = specifier;
  const Machine& machine = Machine::of(context);
  if (name == "netsplit/parts")
    return js_strdup(context, (std::string(parts_folder) + "index.js").c_str());
  if (name == "netsplit/app" && !machine.project.empty()) {
    const bool has_format = machine.project.starts_with(R"({"format":)");
    const char* file = has_format ? "simulation/index.js" : "released/index.js";
    return js_strdup(context, (std::string(parts_folder) + file).c_str());
  }
  if (!from.ends_with(script_file_name)) {
    // The modules of core/real_code name the parts by their full paths.
    return js_strdup(context,
                     is_relative_import(name) ? import_path(from, name).c_str() : specifier);
  }
  if (name == entry_module) return js_strdup(context, script_file_name);
  const std::string quoted = "\"" + std::string(name) + "\"";
  if (name == "node:crypto" || name == "node:timers/promises") {
    throw_text(
        context,
        "cannot import " + quoted +
            ": use the globals crypto.randomUUID() and setTimeout(), or await ctx.sleep(\"1s\")");
    return nullptr;
  }
  if (name == "netsplit/app") {
    throw_text(context, "cannot import " + quoted + " here: run \"netsplit verify\" on this file");
    return nullptr;
  }
  if (!is_relative_import(name)) {
    throw_text(context, "cannot import " + quoted +
                            ": expected \"netsplit/parts\", or a file such as \"./shop.js\"");
    return nullptr;
  }
  const std::string path = import_path(from, name);
  const std::vector<BundledFile>& files = machine.source().files();
  if (std::none_of(files.begin(), files.end(), [&](const auto& one) { return one.path == path; })) {
    throw_text(context, "cannot import " + quoted + ": the script has no line \"//# file: " + path +
                            "\" with that file's code after it");
    return nullptr;
  }
  return js_strdup(context, (path + bundled_suffix()).c_str());
}

std::string module_text(const SourceText& source, std::string_view name) {
  for (const BundledFile& file : source.files()) {
    if (file.path + bundled_suffix() != name) continue;
    return std::string(static_cast<std::size_t>(file.lines_before), '\n') +
           source.text().substr(file.begin, file.end - file.begin);
  }
  return std::string(part_text(name.substr(parts_folder.size())));
}

JSModuleDef* load_module(JSContext* context, const char* name, void*) {
  const std::string text = module_text(Machine::of(context).source(), name);
  const JSValue module = JS_Eval(context, text.c_str(), text.size(), name,
                                 JS_EVAL_TYPE_MODULE | JS_EVAL_FLAG_COMPILE_ONLY);
  if (JS_IsException(module) != 0) return nullptr;
  auto* definition = static_cast<JSModuleDef*>(JS_VALUE_GET_PTR(module));
  JS_FreeValue(context, module);  // the context keeps the module
  return definition;
}

std::string_view first_quoted(std::string_view text) {
  const std::size_t begin = text.find_first_of("'\"");
  if (begin == std::string_view::npos) return {};
  return text.substr(begin + 1, text.find(text[begin], begin + 1) - begin - 1);
}

std::vector<std::string> part_names() {
  std::vector<std::string> names;
  for (const SourceToken& token : SourceTokens(part_text("index.js"))) {
    if (token.kind == SourceToken::Kind::word && token.depth > 0) names.emplace_back(token.text);
  }
  return names;
}

std::string unknown_part(const std::string& name) {
  const std::vector<std::string> names = part_names();
  const std::string meant = nearest_name(name, names);
  return "netsplit/parts has no " + name +
         (meant.empty() ? ": expected one of " + listed(names) : ": did you mean " + meant + "?");
}

}  // namespace

void add_module_loader(Machine& machine) {
  JS_SetModuleLoaderFunc(JS_GetRuntime(machine.context()), module_name, load_module, nullptr);
}

bool is_part_name(std::string_view name) {
  const std::vector<std::string> names = part_names();
  return std::find(names.begin(), names.end(), name) != names.end();
}

Fault at_import(const Machine& machine, Fault fault) {
  const std::string name(first_quoted(fault.text));
  const SourceToken* token = machine.source().tokens().find(name);
  if (fault.line != 0 || name.empty() || token == nullptr) return fault;
  if (fault.text.starts_with("Could not find export")) {
    fault.text = fault.text.ends_with(bundled_suffix() + "'")
                     ? "the imported file does not export " + name
                     : unknown_part(name);
  }
  return machine.source().fault_at(token->begin, std::move(fault.text));
}

}  // namespace netsplit::script
