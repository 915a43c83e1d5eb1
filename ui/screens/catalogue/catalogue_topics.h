#pragma once

#include "core/library/catalogue_topics.h"
