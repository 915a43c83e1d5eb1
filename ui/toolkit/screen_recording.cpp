#include "ui/toolkit/screen_recording.h"

#include <imgui_internal.h>

#include <algorithm>
#include <map>
#include <utility>

#include "core/base/assert.h"
#include "ui/toolkit/surface.h"

namespace netsplit::ui {
namespace {

using RecordedLayers = std::map<const ImDrawList*, picture::Picture>;
RecordedLayers* recorded_layers = nullptr;
ImVec2 requested_growth{1, 1};

// A scrolling region draws all of its contents, of which most lie far above or below it.
bool is_scrolled_away(const picture::Item& item, const picture::Box& clip) {
  const bool is_box = item.kind == picture::Item::Kind::box;
  float top = is_box ? item.box.y : clip.bottom() + 1e6f;
  float bottom = is_box ? item.box.bottom() : clip.y - 1e6f;
  for (const picture::Point point : item.points) {
    top = std::min(top, point.y);
    bottom = std::max(bottom, point.y);
  }
  const float reach = item.radius + item.size;
  return top - reach > clip.bottom() || bottom + reach < clip.y;
}

void append_layer(picture::Picture& whole, picture::Picture& layer) {
  const auto first_clip = static_cast<std::int32_t>(whole.clips.size());
  whole.clips.insert(whole.clips.end(), layer.clips.begin(), layer.clips.end());
  for (picture::Item& item : layer.items) {
    if (item.clip >= 0) {
      if (is_scrolled_away(item, layer.clips[static_cast<std::size_t>(item.clip)])) continue;
      item.clip += first_clip;
    }
    item.group = -1;
    whole.items.push_back(std::move(item));
  }
}

}  // namespace

bool is_recording_screen() { return recorded_layers != nullptr; }

picture::Picture* recorded_layer(const ImDrawList* list) {
  return list == nullptr ? nullptr : &(*recorded_layers)[list];
}

void request_larger_recording(ImVec2 factors) {
  requested_growth = ImMax(requested_growth, factors);
}

ImVec2 requested_recording_growth() { return requested_growth; }

picture::Picture record_screen(ImVec2 size, const std::function<void()>& draw) {
  NETSPLIT_ASSERT(!is_recording_screen());
  ImGuiContext* outer = ImGui::GetCurrentContext();
  ImGuiContext* inner = ImGui::CreateContext(outer->IO.Fonts);
  ImGui::SetCurrentContext(inner);
  inner->Style = outer->Style;
  inner->IO.IniFilename = nullptr;
  inner->IO.DisplaySize = size;
  inner->IO.BackendFlags |= ImGuiBackendFlags_RendererHasTextures;
  RecordedLayers layers;
  recorded_layers = &layers;
  for (int pass = 0; pass < 2; ++pass) {  // some layouts use heights from the previous frame
    layers.clear();
    requested_growth = {1, 1};
    ImGui::NewFrame();
    draw();
    ImGui::EndFrame();
  }
  recorded_layers = nullptr;
  picture::Picture whole;
  whole.width = size.x / unzoomed_scale();
  whole.height = size.y / unzoomed_scale();
  whole.ground = written(palette().ground);
  for (const ImGuiWindow* window : inner->Windows) append_layer(whole, layers[window->DrawList]);
  append_layer(whole, layers[ImGui::GetForegroundDrawList()]);
  ImGui::DestroyContext(inner);
  ImGui::SetCurrentContext(outer);
  return whole;
}

}  // namespace netsplit::ui
