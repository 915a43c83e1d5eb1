/* What the interpreter needs of QuickJS and its own interface does not offer: quick looks into
   objects, and a heap in which nothing outlives a call. Its source is compiled within ours. */
#pragma once

#include <quickjs.h>

/* NOLINTBEGIN(modernize-use-using): it is C. */

#ifdef __cplusplus
extern "C" {
#endif

typedef enum {
  QUICKJS_OBJECT, /* a plain one, or of a class that a script has written */
  QUICKJS_ARRAY,
  QUICKJS_MAP,
  QUICKJS_SET,
  QUICKJS_FUNCTION,
  QUICKJS_PROXY,
  QUICKJS_PROMISE,
  QUICKJS_OTHER, /* also any value that is no object */
} QuickjsKind;

QuickjsKind quickjs_kind(JSValueConst value);
/* An object's prototype, as an address to compare; null for none. */
const void* quickjs_prototype(JSValueConst object);

/* Whether the object can change and has more than one reference. */
int quickjs_is_shared(JSValueConst object);

/* What an object has beside its elements, entries or enumerable fields. */
typedef enum {
  QUICKJS_NO_EXTRAS,
  QUICKJS_SUBCLASS, /* of Array, Map or Set */
  QUICKJS_EXTRA_PROPERTY,
  QUICKJS_NO_PROTOTYPE,
  QUICKJS_FROZEN, /* or sealed, or not extensible */
} QuickjsExtras;
QuickjsExtras quickjs_extras(JSContext* ctx, JSValueConst object);

/* Makes a new plain object identical to `original` for ===, includes() and the keys of maps. */
int quickjs_set_identity(JSContext* ctx, JSValueConst copy, JSValueConst original);
/* The original of such a copy, or else the object itself. Borrowed. */
JSValueConst quickjs_identity(JSValueConst object);
/* The callback learns of each comparison of two distinct objects whose contents seem equal. It must
   not run a script. */
typedef void QuickjsOnEqualContents(JSContext* ctx, JSValueConst a, JSValueConst b);
void quickjs_watch_comparisons(JSContext* ctx, QuickjsOnEqualContents* callback);

/* Whether this thread has computed a power that is NaN only in Netsplit, since the last call. */
int quickjs_take_unsupported_power(void);

/* Borrowed; undefined for what is not there or computed. */
JSValueConst quickjs_own(JSValueConst object, JSAtom name);
uint32_t quickjs_length(JSValueConst array);
JSValueConst quickjs_element(JSValueConst array, uint32_t index);

/* Each visits in the object's own order until a visit returns other than 0, which it then returns.
   No visit may run a script. */
typedef int QuickjsVisitField(void* to, JSAtom name, JSValueConst value);
typedef int QuickjsVisitEntry(void* to, JSValueConst key, JSValueConst value);
/* A field that is computed or has no name is visited as JS_ATOM_NULL. */
int quickjs_each_field(JSContext* ctx, JSValueConst object, QuickjsVisitField* visit, void* to);
/* Of a set or an array `value` is undefined. */
int quickjs_each_entry(JSValueConst map, QuickjsVisitEntry* visit, void* to);
uint32_t quickjs_entries(JSValueConst map);

/* An object with the prototype and the fields of `model`, in one go. Takes the values, one for
   each. Requires: the model is an ordinary object with plain fields, of which none was deleted. */
JSValue quickjs_new_like(JSContext* ctx, JSValueConst model, const JSValue* values);

/* Of an array as JS_NewArray makes it. Takes the value. */
int quickjs_append(JSContext* ctx, JSValueConst array, JSValue value);
/* Both are exceptions when memory is short. Put takes key and value; a set has undefined values. */
JSValue quickjs_new_map(JSContext* ctx, int is_set);
int quickjs_put(JSContext* ctx, JSValueConst map, JSValue key, JSValue value);

/* This object alone: it can never change. */
int quickjs_fix(JSContext* ctx, JSValueConst object);

/* From now on no object that there is can change, no source is compiled, and Map and Set refuse to
   change what was made before. Returns -1 with an exception when something there has a state that
   cannot be fixed: a generator, an iterator. */
int quickjs_fix_heap(JSContext* ctx);

/* The variables that functions share beyond a call: remembered once, after the heap is fixed. */
typedef struct QuickjsVariables QuickjsVariables;
QuickjsVariables* quickjs_remember_variables(JSContext* ctx);
/* Undoes all changes to them and to the lastIndex of global regular expressions, and names one. */
typedef enum { QUICKJS_UNCHANGED, QUICKJS_VARIABLE_CHANGED, QUICKJS_REGEXP_CHANGED } QuickjsChange;
QuickjsChange quickjs_restore_variables(JSContext* ctx, QuickjsVariables* variables);
void quickjs_free_variables(JSContext* ctx, QuickjsVariables* variables);

/* A rank stands for a number of which only the order is known. A script may order two different
   ranks with <, <=, > or >=, compare a rank with null, and pass it through Number(). Any other use
   reads its value, and the context records that. */
typedef enum { QUICKJS_NO_RANKS, QUICKJS_RANKS_UNREAD, QUICKJS_RANKS_READ } QuickjsRanks;
JSValue quickjs_new_rank(JSContext* ctx, int64_t rank);
/* What has happened since the last call of this function. */
QuickjsRanks quickjs_take_ranks(JSContext* ctx);

/* An object with this prototype stands for a number whose value is hidden, and typeof calls it a
   number. The callback sees each use in which a number would differ from an object, except for the
   calls of its methods. For an order, a sum or a difference, it returns the result, or undefined
   for the usual conversions. The result of an order is the sign of a - b. */
typedef enum {
  QUICKJS_ORDER,
  QUICKJS_SUM,
  QUICKJS_DIFFERENCE,
  QUICKJS_EQUALITY,
  QUICKJS_TRUTH,
  QUICKJS_ARGUMENT, /* of a built-in function that does more than store it */
} QuickjsUse;
typedef JSValue QuickjsOnUse(JSContext* ctx, QuickjsUse use, JSValueConst a, JSValueConst b);
/* The prototype is borrowed. */
void quickjs_hide_numbers(JSContext* ctx, JSValueConst prototype, QuickjsOnUse* callback);

/* So many calls may be under way, one within the other. */
#define QUICKJS_CALLS_MAX 200

/* The interrupt handler is called after every so many steps, from now on. */
#define QUICKJS_STEPS_OF_INTERRUPT 10000
void quickjs_count_steps_anew(JSContext* ctx);
/* For work that is done outside of the script. -1 with an exception when it is interrupted. */
int quickjs_count_steps(JSContext* ctx, size_t steps);

#ifdef __cplusplus
}
#endif
/* NOLINTEND(modernize-use-using) */
