// The page's entry point: one canvas, one WebGL2 context, one App. Frames are drawn when something
// moves or was touched; otherwise nothing runs at all, and a hidden tab gets no frames from the
// browser.
#include <algorithm>
#include <functional>
#include <memory>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include <GLES3/gl3.h>
#include <emscripten.h>
#include <emscripten/html5.h>
#include <imgui.h>
#include <imgui_impl_opengl3.h>
#include <imgui_internal.h>

#include "core/library/library.h"
#include "core/scenario/registry.h"
#include "core/script/engine/script_protocols.h"
#include "ui/analysis/frame_budget.h"
#include "ui/app.h"
#include "ui/text/strings.h"
#include "ui/text/translation.h"
#include "ui/toolkit/damage.h"
#include "ui/toolkit/json_builder.h"
#include "ui/toolkit/theme.h"
#include "ui/workspace/saved_session.h"
#include "web/browser_fonts.h"
#include "web/interpreter_channel.h"
#include "web/jobs.h"
#include "web/page.h"

#ifdef EM_JS_DEPS  // newer versions include only what is named
EM_JS_DEPS(page, "$UTF8ToString,$stringToUTF8");
#endif
EM_JS(void, js_copy, (const char* text), { netsplit.copy(UTF8ToString(text)); });
EM_JS(void, js_copy_picture, (const char* bytes, int count),
      { netsplit.copy_picture(HEAPU8.slice(bytes, bytes + count)); });
EM_JS(void, js_link, (const char* text), { netsplit.link_changed(UTF8ToString(text)); });
EM_JS(void, js_choose_file, (), { netsplit.choose_file(); });
EM_JS(void, js_save, (const char* name, const char* bytes, int count),
      { netsplit.save(UTF8ToString(name), HEAPU8.slice(bytes, bytes + count)); });
EM_JS(void, js_cursor, (const char* name), { netsplit.set_cursor(UTF8ToString(name)); });
EM_JS(void, js_other_run, (), { netsplit.other_run(); });
EM_JS(void, js_go_back, (), { history.back(); });
EM_JS(void, js_designs, (),
      { Module.ccall("page_designs", null, ["string"], [netsplit.designs_text()]); });
EM_JS(void, js_on_design, (const char* action, const char* id),
      { netsplit[UTF8ToString(action)](UTF8ToString(id)); });
EM_JS(void, js_export_designs, (),
      { netsplit.file = new TextEncoder().encode(netsplit.export_designs()); });
EM_JS(int, js_restore_designs, (const char* list),
      { return netsplit.restore_designs(UTF8ToString(list)); });
EM_JS(void, js_protect_storage, (), { netsplit.protect_storage(); });
EM_JS(void, js_set_kept_aside, (), { netsplit.set_kept_aside(); });
EM_JS(void, js_restart_figure, (), { netsplit.restart_figure(); });
EM_JS(int, js_is_embedded, (), { return !!netsplit.framing; });
EM_JS(void, js_open_url, (const char* url),
      { window.open(UTF8ToString(url), "_blank", "noopener"); });
EM_JS(void, js_record, (int on), { netsplit.record(!!on); });
EM_JS(void, js_page_address, (char* text, int room),
      { stringToUTF8(netsplit.page_address(), text, room); });
EM_JS(int, js_file_bytes, (), { return netsplit.file.length; });
EM_JS(void, js_take_file, (char* into), {
  HEAPU8.set(netsplit.file, into);
  netsplit.file = null;
});
EM_JS(void, js_fetch_translations, (), { netsplit.fetch_translations(); });
EM_JS(void, js_fetch_interpreter, (), { netsplit.fetch_interpreter(); });
EM_JS(void, js_edit_code, (const char* what), { netsplit.edit_code(UTF8ToString(what)); });
EM_JS(void, js_place_editor, (float x, float y, float width, float height, float zoom), {
  if (netsplit.editor) netsplit.editor.place(x, y, width, height, zoom);
});
EM_JS(void, js_keep, (const char* text), { netsplit.keep(UTF8ToString(text)); });
EM_JS(void, js_kept, (), { netsplit.file = new TextEncoder().encode(netsplit.kept()); });
EM_JS(void, js_drawn, (int moving, int light), { netsplit.drawn(!!moving, !!light); });
EM_JS(void, js_ready, (), { netsplit.ready(); });
EM_JS(void, js_no_context, (), { netsplit.no_webgl(); });
EM_JS(int, js_speaks, (const char* code),
      { return (navigator.language || "").toLowerCase().startsWith(UTF8ToString(code)); });
EM_JS(int, js_can_record, (), { return !!window.MediaRecorder; });
EM_JS(int, js_matches, (const char* query), { return matchMedia(UTF8ToString(query)).matches; });
// The formatter would put spaces into the pattern.
// clang-format off
EM_JS(int, js_is_mac, (), { return /Mac|iP(hone|ad|od)/.test(navigator.platform); });
// clang-format on

namespace netsplit::web {
namespace {

constexpr const char* canvas = "#canvas";
constexpr const char* glsl = "#version 300 es";

struct Page {
  std::unique_ptr<ui::App> app;
  int width = 0, height = 0;  // of the backing store
  float ratio = 0;
  ui::Damage damage;
  bool context_lost = false;
  bool is_embedded = false;  // such a page continues without a context, and shows App::snapshot
  bool is_in_view = true;
  bool frame_asked = false;
  bool resting = true;  // no frame was asked for after the last one
  double drawn_ms = 0;
  ImGuiMouseCursor cursor = ImGuiMouseCursor_Arrow;
  unsigned frames = 0;
  std::vector<ui::SavedDesign> designs;
  std::function<void()> confirm_copy;
  std::string written_session;
  std::function<bool()> waiting;  // what is opened when the interpreter is there
};
Page page;

const char* css_cursor(ImGuiMouseCursor cursor) {
  switch (cursor) {
    case ImGuiMouseCursor_None:
      return "none";
    case ImGuiMouseCursor_TextInput:
      return "text";
    case ImGuiMouseCursor_ResizeAll:
      return "move";
    case ImGuiMouseCursor_ResizeNS:
      return "ns-resize";
    case ImGuiMouseCursor_ResizeEW:
      return "ew-resize";
    case ImGuiMouseCursor_ResizeNESW:
      return "nesw-resize";
    case ImGuiMouseCursor_ResizeNWSE:
      return "nwse-resize";
    case ImGuiMouseCursor_Hand:
      return "pointer";
    case ImGuiMouseCursor_NotAllowed:
      return "not-allowed";
    default:
      return "default";
  }
}

void fit_zoom();

// The canvas keeps its pixels from frame to frame.
void paint(ImDrawData& frame) {
  const ImVec4 ground = ImGui::ColorConvertU32ToFloat4(ui::palette().ground);
  glClearColor(ground.x, ground.y, ground.z, 1);
  glEnable(GL_SCISSOR_TEST);
  for (const ui::Damage::Area& area : page.damage.confine(frame, ui::palette().ground)) {
    glScissor(area.left, page.height - area.bottom, area.right - area.left, area.bottom - area.top);
    glClear(GL_COLOR_BUFFER_BIT);
  }
  ImGui_ImplOpenGL3_RenderDrawData(&frame);
}

void draw() {
  fit_zoom();
  const double now_ms = emscripten_get_now();
  // A page that rested, or whose tab was hidden, has not lived through the pause.
  const double since_s = (now_ms - page.drawn_ms) / 1000;
  const double dt_s = page.resting || (since_s > 1 && !page.app->seeking()) ? 1.0 / 60 : since_s;
  page.drawn_ms = now_ms;
  ImGuiIO& io = ImGui::GetIO();
  io.DeltaTime = static_cast<float>(std::max(dt_s, 1e-5));
  io.DisplaySize = ImVec2(static_cast<float>(page.width), static_cast<float>(page.height));
  if (!page.context_lost) ImGui_ImplOpenGL3_NewFrame();
  ImGui::NewFrame();
  scroll_by_touch();
  page.app->frame(dt_s);
  ImGui::Render();
  if (!page.context_lost) paint(*ImGui::GetDrawData());
  ++page.frames;

  if (const ImGuiMouseCursor cursor = ImGui::GetMouseCursor(); cursor != page.cursor) {
    page.cursor = cursor;
    js_cursor(css_cursor(cursor));
  }
  const bool moving = page.app->animating() || input_pending();
  page.resting = !moving;
  if (moving) wake();
  const ui::Rect code = page.app->code_place();
  js_place_editor(code.x / page.ratio, code.y / page.ratio, code.w / page.ratio,
                  code.h / page.ratio, ui::scale() / page.ratio);
  js_drawn(moving, page.app->light());
}

EM_BOOL on_frame(double, void*) {
  page.frame_asked = false;
  if (page.is_in_view) draw_now();
  return EM_FALSE;
}

void resize(int width, int height, float ratio) {
  page.width = width;
  page.height = height;
  emscripten_set_canvas_element_size(canvas, width, height);
  page.damage.forget();
  if (ratio == page.ratio) return;
  page.ratio = ratio;
  ui::load_fonts(ratio);
  ui::apply_theme(ui::theme());
}

// The window says how large it wants to be drawn; fonts change between two frames.
void fit_zoom() {
  const float zoom = page.app->zoom(static_cast<float>(page.width) / page.ratio,
                                    static_cast<float>(page.height) / page.ratio);
  if (zoom * page.ratio == ui::scale()) return;
  ui::load_fonts(page.ratio, zoom);
  ui::apply_theme(ui::theme());
}

bool make_context() {
  EmscriptenWebGLContextAttributes wanted;
  emscripten_webgl_init_context_attributes(&wanted);
  wanted.majorVersion = 2;
  wanted.alpha = EM_FALSE;
  wanted.depth = EM_FALSE;
  wanted.stencil = EM_FALSE;
  wanted.antialias = EM_FALSE;  // ImGui smooths its own edges
  wanted.preserveDrawingBuffer = EM_TRUE;
  wanted.enableExtensionsByDefault = EM_FALSE;
  const EMSCRIPTEN_WEBGL_CONTEXT_HANDLE context = emscripten_webgl_create_context(canvas, &wanted);
  return context > 0 && emscripten_webgl_make_context_current(context) == EMSCRIPTEN_RESULT_SUCCESS;
}

void start_imgui() {
  ImGui::CreateContext();
  ImGuiIO& io = ImGui::GetIO();
  io.IniFilename = nullptr;
  io.LogFilename = nullptr;
  io.BackendPlatformName = "netsplit_page";
  io.BackendFlags |= ImGuiBackendFlags_HasMouseCursors | ImGuiBackendFlags_RendererHasTextures;
  io.ConfigMacOSXBehaviors = js_is_mac() != 0;
  ImGuiPlatformIO& platform = ImGui::GetPlatformIO();
  platform.Platform_SetClipboardTextFn = [](ImGuiContext*, const char* text) { js_copy(text); };
  platform.Platform_GetClipboardTextFn = [](ImGuiContext*) { return pasted_text().c_str(); };
}

void after_scripts(const char* command, std::string_view id);
bool open_or_wait(std::function<bool()> open);

std::string taken_file() {
  std::string bytes(static_cast<std::size_t>(js_file_bytes()), '\0');
  js_take_file(bytes.data());
  return bytes;
}

// The text is handed over as a file, because it may be too long for the stack.
std::string stored_session() {
  js_kept();
  return taken_file();
}

// A session that this version cannot read is not overwritten, because another version may read it.
void store_session(const std::string& text) {
  const std::string before = stored_session();
  if (!before.empty() && before != page.written_session && !ui::read_saved_session(before))
    js_set_kept_aside();
  page.written_session = text;
  js_keep(text.c_str());
}

ui::Host host() {
  ui::Host host;
  host.copy_text = [](const std::string& text) { js_copy(text.c_str()); };
  host.copy_picture = [](const std::string& png) {
    js_copy_picture(png.data(), static_cast<int>(png.size()));
  };
  host.after_copy = [](std::function<void()> confirm) { page.confirm_copy = std::move(confirm); };
  host.link_changed = [](const std::string& link) { js_link(link.c_str()); };
  host.other_run = js_other_run;
  host.go_back = js_go_back;
  host.restore_work = [] { open_or_wait([] { return page.app->restore(); }); };
  host.designs = [] {
    js_designs();
    return page.designs;
  };
  host.open_design = [](const std::string& id) { js_on_design("open_design", id.c_str()); };
  host.download_design = [](const std::string& id) { js_on_design("download_design", id.c_str()); };
  host.delete_design = [](const std::string& id) { js_on_design("delete_design", id.c_str()); };
  host.export_designs = [] {
    js_export_designs();
    return taken_file();
  };
  host.restore_designs = [](const std::string& list) { return js_restore_designs(list.c_str()); };
  host.restart_figure = js_restart_figure;
  host.open_url = [](const std::string& url) { js_open_url(url.c_str()); };
  host.page_address = [] {
    std::string text(2048, '\0');
    js_page_address(text.data(), static_cast<int>(text.size()));
    return std::string(text.c_str());
  };
  if (js_can_record()) host.record = [](bool on) { js_record(on); };
  host.after_scripts = after_scripts;
  host.choose_file = js_choose_file;
  host.edit_code = [](const std::string& what) { js_edit_code(what.c_str()); };
  host.fetch_translations = js_fetch_translations;
  host.save_file = [](const std::string& name, const std::string& bytes) -> Result<std::string> {
    js_save(name.c_str(), bytes.data(), static_cast<int>(bytes.size()));
    return name;
  };
  host.keep = store_session;
  host.kept = stored_session();
  host.kept_now = stored_session;
  host.protect_storage = js_protect_storage;
  host.jobs = jobs_in_workers();
  host.reduced_motion = js_matches("(prefers-reduced-motion: reduce)") != 0;
  host.prefers_light = js_matches("(prefers-color-scheme: light)") != 0;
  for (const ui::LanguageInfo& each : ui::languages) {
    if (js_speaks(each.code.data())) host.language = each.code;
  }
  host.touch = js_matches("(pointer: coarse)") != 0;
  return host;
}

// What holds a script counts as opened, and is when the interpreter has come.
bool open_or_wait(std::function<bool()> open) {
  page.waiting = nullptr;
  const bool opened = open();
  wake();
  if (!interpreter_was_missed()) return opened;
  page.waiting = std::move(open);
  page.app->tell(phrase("This run includes code. Loading the JavaScript interpreter."));
  js_fetch_interpreter();
  return true;
}

void after_scripts(const char* command, std::string_view id) {
  page.waiting = nullptr;
  if (command == nullptr) return;
  open_or_wait([command, address = std::string(id)] {  // a lesson's may end in "/PAGE"
    if (!awaits_script(address.substr(0, address.find('/')))) page.app->command(command, address);
    return true;
  });
}

}  // namespace

void wake() {
  if (page.frame_asked) return;
  page.frame_asked = true;
  emscripten_request_animation_frame(on_frame, nullptr);
}

void draw_now() {
  if (ready()) draw();
}

float pixel_ratio() { return page.ratio; }

bool ready() {
  return page.app != nullptr && (!page.context_lost || page.is_embedded) && page.width > 0 &&
         page.height > 0;
}

}  // namespace netsplit::web

using namespace netsplit::web;

extern "C" {

// The canvas has another size. A changed backing store is blank, so it is drawn in the same breath.
EMSCRIPTEN_KEEPALIVE void page_resize(int width, int height, double ratio) {
  const float new_ratio = static_cast<float>(ratio);
  if (width == page.width && height == page.height && new_ratio == page.ratio) return;
  resize(width, height, new_ratio);
  draw_now();
  wake();
}

// A lost context takes every texture and shader with it. The backend forgets them at once, while
// deleting still goes unnoticed, and makes new ones in the restored context.
EMSCRIPTEN_KEEPALIVE void page_context(int lost) {
  if (page.context_lost == (lost != 0)) return;
  page.context_lost = lost != 0;
  if (lost) {
    ImGui_ImplOpenGL3_Shutdown();
    ImGui::GetIO().BackendFlags |= ImGuiBackendFlags_RendererHasTextures;
  } else {
    ImGui_ImplOpenGL3_Init(glsl);
    page.damage.forget();
  }
  draw_now();
  wake();
}

// A frame that is scrolled out of view draws one last frame, and then waits.
EMSCRIPTEN_KEEPALIVE void page_in_view(int is_in_view) {
  page.is_in_view = is_in_view != 0;
  page.resting = true;
  draw_now();
}

EMSCRIPTEN_KEEPALIVE const char* page_snapshot() {
  static std::string text;
  text = page.app->snapshot();
  return text.c_str();
}

EMSCRIPTEN_KEEPALIVE void page_command(const char* name, const char* argument) {
  page.app->command(name, argument);
  wake();
}

// True: a control of the window has the keyboard now, and the page keeps out of it.
EMSCRIPTEN_KEEPALIVE int page_tab(int back) {
  const bool taken = page.app->tab(back != 0);
  wake();
  return taken;
}

// Draws at once, because the browser allows copying and opening tabs only during a user's action.
EMSCRIPTEN_KEEPALIVE void page_press(const char* control) {
  page.app->press(control);
  draw_now();
  wake();
}

// Whether the panel at this point (in CSS pixels) can scroll further down, or else further up.
EMSCRIPTEN_KEEPALIVE int page_can_scroll(float x, float y, int down) {
  ImGuiWindow* window = nullptr;
  ImGui::FindHoveredWindowEx({x * page.ratio, y * page.ratio}, false, &window, nullptr);
  if (window == nullptr || (window->Flags & ImGuiWindowFlags_NoScrollWithMouse) != 0) return 0;
  return down ? window->Scroll.y < window->ScrollMax.y : window->Scroll.y > 0;
}

// False: it was refused, a sentence says why, and what was open stays.
EMSCRIPTEN_KEEPALIVE int page_open_link(const char* link) {
  return open_or_wait([link = std::string(link)] { return page.app->open_link(link).ok(); });
}
EMSCRIPTEN_KEEPALIVE int page_open_scenario(const char* id) {
  return open_or_wait([id = std::string(id)] { return page.app->open_scenario(id).ok(); });
}
EMSCRIPTEN_KEEPALIVE int page_open_lesson(const char* address) {
  return open_or_wait(
      [address = std::string(address)] { return page.app->open_lesson(address).ok(); });
}
EMSCRIPTEN_KEEPALIVE int page_open_address(const char* address) {
  return open_or_wait(
      [address = std::string(address)] { return page.app->open_address(address).ok(); });
}
// Each line has a design's id, name and time, separated by tabs.
EMSCRIPTEN_KEEPALIVE void page_designs(const char* text) {
  std::string_view rest = text;
  const auto take = [&](char separator) {
    const std::string field(rest.substr(0, rest.find(separator)));
    rest.remove_prefix(std::min(rest.size(), field.size() + 1));
    return field;
  };
  page.designs.clear();
  while (!rest.empty()) page.designs.push_back({take('\t'), take('\t'), take('\n')});
}
// The clipboard's answer to the latest copy.
EMSCRIPTEN_KEEPALIVE void page_copied(int is_accepted) {
  const std::function<void()> confirm = std::exchange(page.confirm_copy, nullptr);
  if (confirm && is_accepted) confirm();
  wake();
}
EMSCRIPTEN_KEEPALIVE void page_restore() {
  if (!open_or_wait([] { return page.app->restore(); })) page.app->start();
}
EMSCRIPTEN_KEEPALIVE void page_keep() { page.app->keep(); }
EMSCRIPTEN_KEEPALIVE void page_leave() {
  if (ImGui::GetIO().WantTextInput) {  // what is being typed counts as entered
    ImGui::ClearActiveID();
    draw_now();
  }
  page.app->leave();
  wake();
}
EMSCRIPTEN_KEEPALIVE int page_open_file(const char* name) {
  return open_or_wait([bytes = taken_file(), name = std::string(name)] {
    return page.app->open_file(bytes, name).ok();
  });
}
EMSCRIPTEN_KEEPALIVE void page_interpreter_loaded() {
  page.app->tell({});
  if (page.waiting) open_or_wait(page.waiting);
}

// The editor's text, as a file; `change` is a CodeChange. Why it was refused, or nothing.
EMSCRIPTEN_KEEPALIVE const char* page_change_code(int change) {
  static std::string refusal;
  const netsplit::Status done =
      page.app->change_code(taken_file(), static_cast<netsplit::ui::CodeChange>(change));
  refusal = done ? std::string() : done.error();
  netsplit::script::forget_idle_scripts();
  wake();
  return refusal.c_str();
}
EMSCRIPTEN_KEEPALIVE const char* page_code() {
  return page.app->code() != nullptr ? page.app->code()->c_str() : "";
}

// What js_fetch_translations asked for; an empty file: it did not arrive.
EMSCRIPTEN_KEEPALIVE void page_translations() {
  page.app->take_translations(taken_file());
  wake();
}

EMSCRIPTEN_KEEPALIVE const char* page_mirror() {
  static std::string text;
  text = page.app->mirror();
  return text.c_str();
}

// The experiments one can open, as JSON: id, title, chapter; in the window's language.
EMSCRIPTEN_KEEPALIVE const char* page_library() {
  static std::string text;
  netsplit::ui::JsonBuilder out;
  out.open('[');
  const auto write = [&](const netsplit::Scenario& scenario) {
    out.open('{').key("id").text(scenario.id);
    out.key("title").text(netsplit::ui::translated(scenario, scenario.title));
    out.key("chapter").text(netsplit::ui::translated(scenario, scenario.chapter)).close('}');
  };
  for (const netsplit::Scenario& scenario : netsplit::catalogue()) write(scenario);
  for (const netsplit::Scenario& scenario : netsplit::playgrounds()) write(scenario);
  text = out.close(']').dump();
  return text.c_str();
}

EMSCRIPTEN_KEEPALIVE const char* page_picture() {
  static std::string text;
  text = page.app->picture();
  return text.c_str();
}

EMSCRIPTEN_KEEPALIVE unsigned page_frames() { return page.frames; }

}  // extern "C"

int main() {
  page.is_embedded = js_is_embedded() != 0;
  page.context_lost = !make_context();
  if (page.context_lost && !page.is_embedded) {
    js_no_context();
    return 1;
  }
  connect_interpreter();
  netsplit::ui::FrameBudget::clock = netsplit::ui::FrameBudget::real_time;
  start_imgui();
  use_browser_fonts();
  double width = 0;
  double height = 0;
  emscripten_get_element_css_size(canvas, &width, &height);
  const double ratio = emscripten_get_device_pixel_ratio();
  resize(std::max(1, static_cast<int>(width * ratio)),
         std::max(1, static_cast<int>(height * ratio)), static_cast<float>(ratio));
  if (!page.context_lost) ImGui_ImplOpenGL3_Init(glsl);
  page.app = std::make_unique<netsplit::ui::App>(host());
  js_ready();
  wake();
  return 0;
}
