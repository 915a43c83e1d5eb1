/* Saves suspended async functions as plain data, and restores them.

   A snapshot holds everything that can be reached from one value: promises, stack frames, closures
   and their data. It refers to the objects of the frozen heap by number, and to the data in a
   node's fields by path, so a restored function shares that data with the node again. Equal
   situations give equal snapshots in every build, which lets the model checkers merge states. */
#pragma once

#include <quickjs.h>

/* NOLINTBEGIN(modernize-use-using): it is C. */

#ifdef __cplusplus
extern "C" {
#endif

typedef struct QuickjsHeap QuickjsHeap;

/* Numbers the objects that the modules, the global object and `roots` can reach. Snapshots report
   lines only in `script_file`. Returns null with an exception if a function is still suspended.
   Requires: quickjs_fix_heap() has run. */
QuickjsHeap* quickjs_number_heap(JSContext* ctx, const JSValue* roots, int count,
                                 const char* script_file);
void quickjs_free_heap(JSContext* ctx, QuickjsHeap* heap);

/* Returns an array of the objects, arrays, maps and sets that the modules and the global object can
   reach, in the same order in every build. */
JSValue quickjs_global_data(JSContext* ctx);

/* Returns an array of a string and the leaves. A leaf is a node, a token, or an object with the
   field "_#call"; leaves stay values so that the model checkers can rename them. Appends the lines
   at which the script waits to the array `lines`, even if it fails. */
JSValue quickjs_save(JSContext* ctx, const QuickjsHeap* heap, JSValueConst root, JSValueConst self,
                     JSValueConst lines);
/* Requires: `snapshot` is a copy of what quickjs_save() returned, and `self` a copy of its `self`.
   A snapshot contains bytecode offsets, so a script must never be able to supply one. */
JSValue quickjs_restore(JSContext* ctx, const QuickjsHeap* heap, JSValueConst snapshot,
                        JSValueConst self);

/* Drops the promise reactions that have not run. */
void quickjs_discard_jobs(JSContext* ctx);
int quickjs_is_async_function(JSValueConst value);

/* Returns the line of the innermost call in the script's own code (quickjs_watch.h), or 0. The
   search follows the stack, and then the async functions that await it. */
int quickjs_calling_line(JSContext* ctx, int* column);

#ifdef __cplusplus
}
#endif
/* NOLINTEND(modernize-use-using) */
