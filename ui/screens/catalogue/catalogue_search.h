// The catalogue's search, over the library, the user's designs and the templates.
#pragma once

#include <span>
#include <string_view>
#include <vector>

#include "core/library/search.h"
#include "ui/screens/catalogue/catalogue_page.h"

namespace netsplit::ui {

// The best matches, the best first. Each tile says what kind of thing it opens.
std::vector<CatalogueTile> search_catalogue(const Workspace& workspace, LiveSearch& experiments,
                                            std::span<const SavedDesign> designs,
                                            std::string_view query);

}  // namespace netsplit::ui
