// The field's names for the kinds of property. Files and JSON use the keywords instead.
#pragma once

#include "core/base/phrase.h"
#include "core/run/property.h"

namespace netsplit {

inline Phrase kind_phrase(PropertyKind kind) {
  switch (kind) {
    case PropertyKind::always:
      return phrase("safety");
    case PropertyKind::finally:
      return phrase("liveness");
    case PropertyKind::sometimes:
      return phrase("reachability");
    case PropertyKind::budget:
      break;
  }
  return phrase("budget");
}

}  // namespace netsplit
