/* Detects changes to the entries of an array, Map or Set, and edits such a collection in place.
   collection_cache.h explains the purpose. */
#pragma once

#include <quickjs.h>

/* NOLINTBEGIN(modernize-use-using): it is C. */

#ifdef __cplusplus
extern "C" {
#endif

/* An imprint records everything that a script could observe about an entry. The element of an array
   or Set is its key, and has the value undefined. */
typedef struct QuickjsImprint QuickjsImprint;
#define QUICKJS_IMPRINT_DEPTH_MAX 16

/* Returns null if the entry is nested more deeply, or contains anything but unshared plain data. */
QuickjsImprint* quickjs_new_imprint(JSContext* ctx, JSValueConst key, JSValueConst value);
void quickjs_free_imprint(QuickjsImprint* imprint);
/* Whether the entry is as recorded, and nothing else refers to any of its objects. */
int quickjs_matches_imprint(const QuickjsImprint* imprint, JSValueConst key, JSValueConst value);

/* Whether the collection differs from a new one only in its entries. */
int quickjs_is_plain_collection(JSContext* ctx, JSValueConst collection);

/* Both require ascending indexes, and an array must be plain. The second function moves the last
   `count` entries, so that they end up at the indexes. It returns -1 with an exception. */
void quickjs_remove_entries(JSContext* ctx, JSValueConst collection, const uint32_t* indexes,
                            size_t count);
int quickjs_move_last_entries(JSContext* ctx, JSValueConst collection, const uint32_t* indexes,
                              size_t count);

/* Returns a shallow copy of a plain array. */
JSValue quickjs_copy_array(JSContext* ctx, JSValueConst array);

size_t quickjs_heap_bytes(JSContext* ctx);

#ifdef __cplusplus
}
#endif
/* NOLINTEND(modernize-use-using) */
