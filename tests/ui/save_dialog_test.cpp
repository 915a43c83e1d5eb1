// The desktop app's save dialog never replaces a file without asking.
#include <doctest/doctest.h>

#include "core/script/embedded_texts.h"
#include "tests/ui/harness.h"

namespace netsplit::ui::save_dialog_test {
namespace {

struct Desktop : Harness {
  static void equip(Host& host) { host.code_to_begin_with = script::text_to_begin_with; }
  Desktop() : Harness(1366, 768, std::function<void(Host&)>(equip)) {
    files["mine.js"] = "edited";
    files["other.js"] = "also edited";
    open_dialog();
  }
  void open_dialog() {
    key(ImGuiKey_J);
    frames(3);
  }
  void submit(std::string_view path = {}) {
    if (!path.empty()) type(path);
    key(ImGuiKey_Enter);
    frames(3);
  }
};

}  // namespace

TEST_CASE("save dialog: the suggested name is not that of an existing file") {
  Desktop desktop;
  desktop.submit();
  desktop.open_dialog();
  desktop.submit();
  CHECK(desktop.files["mine.js"] == "edited");
  CHECK(desktop.files["mine-2.js"].find("export class") != std::string::npos);
  CHECK(desktop.files.contains("mine-3.js"));
}

TEST_CASE("save dialog: replacing a file needs a second Enter for that same file") {
  Desktop desktop;
  desktop.submit("mine.js");
  desktop.submit("other.js");
  CHECK(desktop.files["other.js"] == "also edited");
  desktop.submit();
  CHECK(desktop.files["other.js"].find("export class") != std::string::npos);
  CHECK(desktop.files["mine.js"] == "edited");
  CHECK(desktop.files.size() == 2);
}

TEST_CASE("save dialog: holding Enter does not confirm") {
  Desktop desktop;
  desktop.type("mine.js");
  ImGui::GetIO().AddKeyEvent(ImGuiKey_Enter, true);
  desktop.frames(90);
  CHECK(desktop.files["mine.js"] == "edited");
  CHECK(desktop.files.size() == 2);
}

}  // namespace netsplit::ui::save_dialog_test
