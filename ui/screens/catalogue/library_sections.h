// The sections of the catalogue that list the library: Learn, its topics and its course, and
// the challenges of Practise.
#pragma once

#include <cstddef>
#include <optional>
#include <set>
#include <string>

#include "ui/screens/catalogue/catalogue_page.h"

namespace netsplit::ui {

CatalogueTile playground_tile(const SavedSession& saved, const Scenario& playground);
// A lesson of the course gets its number.
CatalogueTile experiment_tile(const SavedSession& saved, const Scenario& experiment);
CatalogueTile challenge_tile(const SavedSession& saved, const Scenario& challenge);
CatalogueTile interview_tile(const SavedSession& saved, const Scenario& problem);

void learn_section(CataloguePage& page);
// `unfolded` holds the names of the controls that the user has unfolded. The page scrolls to the
// topic `wanted`. Returns the topic at the top of the view.
std::size_t topics_section(CataloguePage& page, std::set<std::string>& unfolded,
                           std::optional<std::size_t> wanted);
void course_section(CataloguePage& page);
// `linked` has the player's latest attempt at each challenge that is not built in.
void challenges_section(CataloguePage& page, std::span<const ShareLink> linked);

}  // namespace netsplit::ui
