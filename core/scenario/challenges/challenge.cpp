#include "core/scenario/challenges/challenge.h"

namespace netsplit {

bool SharedChallenge::operator==(const SharedChallenge& other) const {
  return get() == other.get() || (get() != nullptr && other.get() != nullptr && **this == *other);
}

SharedChallenge share_challenge(Challenge challenge) {
  return {std::make_shared<const Challenge>(std::move(challenge))};
}

}  // namespace netsplit
