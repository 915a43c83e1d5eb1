#include "core/script/interpreter/quickjs_inside.h"

#include <math.h>
#include <time.h>
#ifdef __EMSCRIPTEN__
#include <malloc.h>
#endif

#include "core/script/interpreter/quickjs_watch.h"

static _Thread_local int has_unsupported_power;

int quickjs_take_unsupported_power(void) {
  const int had = has_unsupported_power;
  has_unsupported_power = 0;
  return had;
}

/* The C library's pow differs in the last bit from one to the next. Powers of whole numbers are
   products, in the same order everywhere; of others there are square roots alone. */
static double power(double base, double exponent) {
  double product = 1, square = base;
  double rest = fabs(exponent);
  if (exponent == 0.5) return sqrt(base);
  if (rest != floor(rest) || rest > 4096) {
    has_unsupported_power |= !isnan(base) && !isnan(exponent);
    return NAN;
  }
  for (unsigned left = (unsigned)rest; left != 0; left >>= 1) {
    if (left & 1) product *= square;
    square *= square;
  }
  return exponent < 0 ? 1 / product : product;
}

typedef struct JSObject JSObject;
static int calls_are_too_deep(JSRuntime* rt);
static void count_elements(JSContext* ctx, uint32_t count);
static JSClassCall counted_call;
static void report_mistake(JSContext* ctx, JSValueConst thrown);
static void note_rank_read(JSContext* ctx, JSValueConst value);
static void note_equality_test(JSContext* ctx, JSValueConst a, JSValueConst b);
static void unwrap_ordered_ranks(JSContext* ctx, JSValue* operands);
static inline int is_hidden(JSContext* ctx, JSValueConst value);
static inline void note_hidden_use(JSContext* ctx, QuickjsUse use, JSValueConst a, JSValueConst b);
static inline int replace_hidden_operands(JSContext* ctx, QuickjsUse use, JSValue* operands);
static int are_identical(JSContext* ctx, JSValueConst a, JSValueConst b);
static inline void watch_read(JSContext* ctx, JSObject* p, JSAtom name, JSValueConst value);
static inline void watch_write(JSContext* ctx, JSValueConst object);
static inline void watch_call(JSContext* ctx, JSValueConst function, int count, JSValue* given);
static void watch_keys(JSContext* ctx, JSObject* p);
static void watch_comparison(JSContext* ctx, JSValueConst a, JSValueConst b);
static void watch_built_in(JSContext* ctx, const JSObject* function, JSValueConst self,
                           JSValueConst first);
static inline void touch_from(JSObject* p, int64_t index);
static int elements_from(JSValueConst array, int64_t index, JSValue** elements, uint32_t* count);
static inline int is_same(JSValueConst a, JSValueConst b);

#define CONFIG_STACK_CHECK /* also in wasm */
#define pow power
/* Dates are in UTC on every machine. */
#undef localtime
#undef localtime_r
#define localtime gmtime
#define localtime_r gmtime_r
#include "quickjs_patched.c" /* quickjs.c with quickjs.patch applied */
#undef pow

#include "core/script/interpreter/quickjs_private.inc"

/* Counted, since the bytes that a call takes differ from one build to the next. */
static int calls_are_too_deep(JSRuntime* rt) {
  int depth = 0;
  for (JSStackFrame* frame = running_frame(rt); frame; frame = calling_frame(frame)) depth++;
  return depth >= QUICKJS_CALLS_MAX;
}

/* Eight are a step. */
static void count_elements(JSContext* ctx, uint32_t count) {
  if (ctx->interrupt_counter > INT32_MIN / 2) ctx->interrupt_counter -= (int)(count / 8);
}

/* An entry of a set or map takes as long as several of a list. */
static uint32_t elements_of(JSValueConst value) {
  if (JS_VALUE_GET_TAG(value) == JS_TAG_STRING) return JS_VALUE_GET_STRING(value)->len;
  if (JS_VALUE_GET_TAG(value) == JS_TAG_STRING_ROPE) return JS_VALUE_GET_STRING_ROPE(value)->len;
  if (!JS_IsObject(value)) return 0;
  const QuickjsKind kind = quickjs_kind(value);
  if (kind == QUICKJS_MAP || kind == QUICKJS_SET) return 8 * quickjs_entries(value);
  return kind == QUICKJS_ARRAY ? quickjs_length(value) : 0;
}

/* Whether it searches or moves all of `this`. With magic, pop is shift, push is unshift, and slice
   is splice. */
static int goes_through(const JSObject* function) {
  const JSCFunctionType is = function->u.cfunc.c_function;
  if (is.generic_magic == js_array_pop || is.generic_magic == js_array_push ||
      is.generic_magic == js_array_slice)
    return function->u.cfunc.magic;
  return is.generic == js_array_includes || is.generic == js_array_indexOf ||
         is.generic == js_array_reverse || is.generic == js_array_fill ||
         is.generic == js_array_copyWithin || is.generic == js_string_split ||
         is.generic_magic == js_string_indexOf || is.generic_magic == js_string_includes ||
         is.generic_magic == js_string_replace;
}

/* A rank is a Number object, so arithmetic reaches its value through the built-in valueOf(). */
JSValue quickjs_new_rank(JSContext* ctx, int64_t rank) {
  if (ctx->ranks == QUICKJS_NO_RANKS) ctx->ranks = QUICKJS_RANKS_UNREAD;
  return JS_ToObject(ctx, JS_NewInt64(ctx, rank));
}

QuickjsRanks quickjs_take_ranks(JSContext* ctx) {
  const QuickjsRanks ranks = ctx->ranks;
  ctx->ranks = QUICKJS_NO_RANKS;
  return ranks;
}

static int is_rank(JSContext* ctx, JSValueConst value) {
  return ctx->ranks != QUICKJS_NO_RANKS && JS_IsObject(value) &&
         JS_VALUE_GET_OBJ(value)->class_id == JS_CLASS_NUMBER;
}

static void note_rank_read(JSContext* ctx, JSValueConst value) {
  if (is_rank(ctx, value)) ctx->ranks = QUICKJS_RANKS_READ;
}

static void note_equality_test(JSContext* ctx, JSValueConst a, JSValueConst b) {
  if (JS_IsNull(a) || JS_IsNull(b) || JS_IsUndefined(a) || JS_IsUndefined(b)) return;
  note_rank_read(ctx, a);
  note_rank_read(ctx, b);
}

/* Two numbers of equal rank can be in either order, so comparing them remains a read. */
static void unwrap_ordered_ranks(JSContext* ctx, JSValue* operands) {
  if (!is_rank(ctx, operands[0]) || !is_rank(ctx, operands[1])) return;
  const JSObject* a = JS_VALUE_GET_OBJ(operands[0]);
  const JSObject* b = JS_VALUE_GET_OBJ(operands[1]);
  if (a != b && js_strict_eq(ctx, a->u.object_data, b->u.object_data)) return;
  set_value(ctx, &operands[0], a->u.object_data);
  set_value(ctx, &operands[1], b->u.object_data);
}

void quickjs_hide_numbers(JSContext* ctx, JSValueConst prototype, QuickjsOnUse* callback) {
  ctx->hidden_prototype = JS_VALUE_GET_PTR(prototype);
  ctx->on_hidden_use = callback;
}

static inline int is_hidden(JSContext* ctx, JSValueConst value) {
  return JS_IsObject(value) && JS_VALUE_GET_OBJ(value)->class_id >= JS_CLASS_INIT_COUNT &&
         ctx->hidden_prototype && quickjs_prototype(value) == ctx->hidden_prototype;
}

static inline void note_hidden_use(JSContext* ctx, QuickjsUse use, JSValueConst a, JSValueConst b) {
  if (unlikely(is_hidden(ctx, a) || is_hidden(ctx, b))) ctx->on_hidden_use(ctx, use, a, b);
}

/* Returns whether the operands are now the callback's result and 0. */
static inline int replace_hidden_operands(JSContext* ctx, QuickjsUse use, JSValue* operands) {
  if (likely(!is_hidden(ctx, operands[0]) && !is_hidden(ctx, operands[1]))) return FALSE;
  const JSValue result = ctx->on_hidden_use(ctx, use, operands[0], operands[1]);
  if (JS_IsUndefined(result) || JS_IsException(result)) return FALSE;
  set_value(ctx, &operands[0], result);
  set_value(ctx, &operands[1], JS_NewInt32(ctx, 0));
  return TRUE;
}

static JSCFunctionMagic change_map;

static void note_hidden_arguments(JSContext* ctx, const JSObject* function, int count,
                                  JSValueConst* given) {
  const JSCFunctionType is = function->u.cfunc.c_function;
  for (int i = 0; i < count; i++) {
    if (is_hidden(ctx, given[i]) && is.generic_magic != js_array_push &&
        is.generic != js_array_isArray && is.generic != js_function_hasInstance &&
        (is.generic_magic != change_map || i == 0))
      ctx->on_hidden_use(ctx, QUICKJS_ARGUMENT, given[i], JS_UNDEFINED);
  }
}

static BOOL is_collection(JSValueConst value) {
  const int class_id = JS_IsObject(value) ? JS_VALUE_GET_OBJ(value)->class_id : 0;
  return class_id == JS_CLASS_ARRAY || class_id == JS_CLASS_MAP || class_id == JS_CLASS_SET;
}

/* A Map or Set finds a key by its hash, so it would never compare a copy with a constant. */
static void compare_with_constant_keys(JSContext* ctx, JSValueConst map, JSValueConst wanted) {
  struct list_head* el;
  if (!is_collection(map) || JS_VALUE_GET_OBJ(map)->class_id == JS_CLASS_ARRAY) return;
  if (quickjs_entries(map) > 256) return; /* this search is not counted as steps */
  list_for_each(el, &JS_VALUE_GET_OBJ(map)->u.map_state->records) {
    const JSMapRecord* record = list_entry(el, JSMapRecord, link);
    if (record->empty || !is_collection(record->key)) continue;
    if (!JS_VALUE_GET_OBJ(record->key)->extensible || !JS_VALUE_GET_OBJ(wanted)->extensible)
      are_identical(ctx, record->key, wanted);
  }
}

static void note_map_method(const JSObject* function, JSValueConst self, const JSValue* key);

/* A built-in function, counted by what it goes through and what it makes. */
static JSValue counted_call(JSContext* ctx, JSValueConst function, JSValueConst self, int count,
                            JSValueConst* given, int flags) {
  if (ctx->ranks != QUICKJS_NO_RANKS) {
    if (count > 0 && is_rank(ctx, given[0]) &&
        JS_VALUE_GET_OBJ(function)->u.cfunc.c_function.generic == js_number_constructor)
      return JS_DupValue(ctx, given[0]);
    note_rank_read(ctx, self);
    for (int i = 0; i < count; i++) note_rank_read(ctx, given[i]);
  }
  note_hidden_arguments(ctx, JS_VALUE_GET_OBJ(function), count, given);
  if (count > 0 && is_collection(given[0])) compare_with_constant_keys(ctx, self, given[0]);
  note_map_method(JS_VALUE_GET_OBJ(function), self, count > 0 ? given : NULL);
  watch_built_in(ctx, JS_VALUE_GET_OBJ(function), self, count > 0 ? given[0] : JS_UNDEFINED);
  const uint32_t elements = elements_of(self);
  if (elements >= 8 && goes_through(JS_VALUE_GET_OBJ(function))) {
    count_elements(ctx, elements);
    if (js_poll_interrupts(ctx)) return JS_EXCEPTION;
  }
  const JSValue made = js_call_c_function(ctx, function, self, count, given, flags);
  if (JS_VALUE_HAS_REF_COUNT(made) && reference_count(JS_VALUE_GET_PTR(made)) == 1)
    count_elements(ctx, elements_of(made));
  return made;
}

/* Errors that reveal a mistake in the script go to the rejection tracker, without a promise. Those
   of Netsplit's own API have the field "word". */
static void report_mistake(JSContext* ctx, JSValueConst thrown) {
  JSRuntime* rt = ctx->rt;
  if (!rt->host_promise_rejection_tracker || !JS_IsError(ctx, thrown)) return;
  const void* prototype = quickjs_prototype(thrown);
  const JSAtom word = JS_NewAtom(ctx, "word");
  if (prototype == JS_VALUE_GET_PTR(ctx->native_error_proto[JS_TYPE_ERROR]) ||
      prototype == JS_VALUE_GET_PTR(ctx->native_error_proto[JS_REFERENCE_ERROR]) ||
      prototype == JS_VALUE_GET_PTR(ctx->native_error_proto[JS_INTERNAL_ERROR]) ||
      !JS_IsUndefined(quickjs_own(thrown, word)))
    rt->host_promise_rejection_tracker(ctx, JS_UNDEFINED, thrown, FALSE,
                                       rt->host_promise_rejection_tracker_opaque);
  JS_FreeAtom(ctx, word);
}

QuickjsKind quickjs_kind(JSValueConst value) {
  if (!JS_IsObject(value)) return QUICKJS_OTHER;
  switch (JS_VALUE_GET_OBJ(value)->class_id) {
    case JS_CLASS_OBJECT:
      return QUICKJS_OBJECT;
    case JS_CLASS_ARRAY:
      return QUICKJS_ARRAY;
    case JS_CLASS_MAP:
      return QUICKJS_MAP;
    case JS_CLASS_SET:
      return QUICKJS_SET;
    case JS_CLASS_C_FUNCTION:
    case JS_CLASS_BYTECODE_FUNCTION:
    case JS_CLASS_BOUND_FUNCTION:
    case JS_CLASS_C_FUNCTION_DATA:
    case JS_CLASS_GENERATOR_FUNCTION:
    case JS_CLASS_ASYNC_FUNCTION:
      return QUICKJS_FUNCTION;
    case JS_CLASS_PROMISE:
      return QUICKJS_PROMISE;
    case JS_CLASS_PROXY:
      return QUICKJS_PROXY;
    default:
      return QUICKJS_OTHER;
  }
}

int quickjs_is_shared(JSValueConst object) {
  const JSObject* p = JS_VALUE_GET_OBJ(object);
  return reference_count(p) > 1 && p->extensible;
}

QuickjsExtras quickjs_extras(JSContext* ctx, JSValueConst object) {
  const JSObject* p = JS_VALUE_GET_OBJ(object);
  const BOOL is_plain = p->class_id == JS_CLASS_OBJECT;
  if (!prototype_of(p)) return QUICKJS_NO_PROTOTYPE;
  if (!is_plain && prototype_of(p) != JS_VALUE_GET_OBJ(ctx->class_proto[p->class_id]))
    return QUICKJS_SUBCLASS;
  for (int i = p->class_id == JS_CLASS_ARRAY; i < property_count(p); i++) { /* 0 is `length` */
    const JSShapeProperty* property = property_at(p, i);
    const JSAtom name = property->atom;
    if (name == JS_ATOM_NULL || name == JS_ATOM_Private_brand) continue;
    const BOOL is_element = p->class_id == JS_CLASS_ARRAY && __JS_AtomIsTaggedInt(name);
    if (is_plain ? !(property->flags & JS_PROP_ENUMERABLE) : !is_element)
      return QUICKJS_EXTRA_PROPERTY;
  }
  return p->extensible ? QUICKJS_NO_EXTRAS : QUICKJS_FROZEN;
}

/* The property is the one that marks objects with private methods, which scripts cannot have. No
   script can read it, and spreading does not copy it. */
int quickjs_set_identity(JSContext* ctx, JSValueConst copy, JSValueConst original) {
  return JS_DefinePropertyValue(ctx, copy, JS_ATOM_Private_brand, JS_DupValue(ctx, original), 0);
}

JSValueConst quickjs_identity(JSValueConst object) {
  if (JS_VALUE_GET_OBJ(object)->class_id != JS_CLASS_OBJECT) return object;
  const JSValueConst original = quickjs_own(object, JS_ATOM_Private_brand);
  return JS_IsObject(original) ? original : object;
}

void quickjs_watch_comparisons(JSContext* ctx, QuickjsOnEqualContents* callback) {
  ctx->on_equal_contents = callback;
}

/* Compares at most `*budget` values, and only the sizes of maps and sets. */
static BOOL seem_equal(JSContext* ctx, JSValueConst a, JSValueConst b, int* budget) {
  if (--*budget < 0) return TRUE;
  if (!JS_IsObject(a) || !JS_IsObject(b)) return js_strict_eq(ctx, a, b);
  const JSObject* p = JS_VALUE_GET_OBJ(a);
  const JSObject* q = JS_VALUE_GET_OBJ(b);
  if (p == q || p->class_id != q->class_id) return p == q;
  if (p->class_id == JS_CLASS_MAP || p->class_id == JS_CLASS_SET)
    return quickjs_entries(a) == quickjs_entries(b);
  if (p->class_id == JS_CLASS_ARRAY) {
    if (quickjs_length(a) != quickjs_length(b)) return FALSE;
    for (uint32_t i = 0; *budget > 0 && i < quickjs_length(a); i++)
      if (!seem_equal(ctx, quickjs_element(a, i), quickjs_element(b, i), budget)) return FALSE;
    return TRUE;
  }
  if (p->class_id != JS_CLASS_OBJECT || property_count(p) != property_count(q)) return FALSE;
  for (int i = 0; *budget > 0 && i < property_count(p); i++) {
    const JSAtom name = property_at(p, i)->atom;
    if (!seem_equal(ctx, quickjs_own(a, name), quickjs_own(b, name), budget)) return FALSE;
  }
  return TRUE;
}

static int are_identical(JSContext* ctx, JSValueConst a, JSValueConst b) {
  watch_comparison(ctx, a, b);
  if (JS_VALUE_GET_PTR(quickjs_identity(a)) == JS_VALUE_GET_PTR(quickjs_identity(b))) return TRUE;
  int budget = 32;
  if (ctx->on_equal_contents && seem_equal(ctx, a, b, &budget)) ctx->on_equal_contents(ctx, a, b);
  return FALSE;
}

const void* quickjs_prototype(JSValueConst object) {
  return prototype_of(JS_VALUE_GET_OBJ(object));
}

int quickjs_each_field(JSContext* ctx, JSValueConst object, QuickjsVisitField* visit, void* to) {
  JSObject* p = JS_VALUE_GET_OBJ(object);
  for (int i = 0; i < property_count(p); i++) {
    const JSShapeProperty* property = property_at(p, i);
    int stop;
    if (property->atom == JS_ATOM_NULL || !(property->flags & JS_PROP_ENUMERABLE)) continue;
    if ((property->flags & JS_PROP_TMASK) != JS_PROP_NORMAL ||
        JS_AtomGetKind(ctx, property->atom) != JS_ATOM_KIND_STRING)
      stop = visit(to, JS_ATOM_NULL, JS_UNDEFINED);
    else
      stop = visit(to, property->atom, slot_at(p, i)->u.value);
    if (stop != 0) return stop;
  }
  return 0;
}

JSValueConst quickjs_own(JSValueConst object, JSAtom name) {
  JSProperty* property;
  const JSShapeProperty* shape = find_own_property(&property, JS_VALUE_GET_OBJ(object), name);
  if (!shape || (shape->flags & JS_PROP_TMASK) != JS_PROP_NORMAL) return JS_UNDEFINED;
  return property->u.value;
}

uint32_t quickjs_length(JSValueConst array) {
  const JSValueConst length = slot_at(JS_VALUE_GET_OBJ(array), 0)->u.value;
  return JS_VALUE_GET_TAG(length) == JS_TAG_INT ? (uint32_t)JS_VALUE_GET_INT(length) : UINT32_MAX;
}

uint32_t quickjs_entries(JSValueConst map) {
  return JS_VALUE_GET_OBJ(map)->u.map_state->record_count;
}

JSValueConst quickjs_element(JSValueConst array, uint32_t index) {
  JSObject* p = JS_VALUE_GET_OBJ(array);
  if (!p->fast_array)
    return index <= JS_ATOM_MAX_INT ? quickjs_own(array, __JS_AtomFromUInt32(index)) : JS_UNDEFINED;
  return index < p->u.array.count ? p->u.array.u.values[index] : JS_UNDEFINED;
}

int quickjs_each_entry(JSValueConst map, QuickjsVisitEntry* visit, void* to) {
  if (quickjs_kind(map) == QUICKJS_ARRAY) {
    int stop = 0;
    for (uint32_t i = 0; stop == 0 && i < quickjs_length(map); i++)
      stop = visit(to, quickjs_element(map, i), JS_UNDEFINED);
    return stop;
  }
  JSMapState* state = JS_VALUE_GET_OBJ(map)->u.map_state;
  struct list_head* el;
  list_for_each(el, &state->records) {
    JSMapRecord* record = list_entry(el, JSMapRecord, link);
    const int stop = record->empty ? 0 : visit(to, record->key, record->value);
    if (stop != 0) return stop;
  }
  return 0;
}

JSValue quickjs_new_like(JSContext* ctx, JSValueConst model, const JSValue* values) {
  const JSObject* p = JS_VALUE_GET_OBJ(model);
  const JSValue made = JS_NewObjectFromShape(ctx, js_dup_shape(shape_of(p)), JS_CLASS_OBJECT);
  for (int i = 0; i < property_count(p); i++) {
    if (JS_IsException(made))
      JS_FreeValue(ctx, values[i]);
    else
      slot_at(JS_VALUE_GET_OBJ(made), i)->u.value = values[i];
  }
  return made;
}

int quickjs_append(JSContext* ctx, JSValueConst array, JSValue value) {
  return add_fast_array_element(ctx, JS_VALUE_GET_OBJ(array), value, 0) < 0 ? -1 : 0;
}

JSValue quickjs_new_map(JSContext* ctx, int is_set) {
  JSValueConst nothing = JS_UNDEFINED;
  return js_map_constructor(ctx, JS_UNDEFINED, 0, &nothing, is_set ? MAGIC_SET : 0);
}

int quickjs_put(JSContext* ctx, JSValueConst map, JSValue key, JSValue value) {
  JSValueConst arguments[2] = {key, value};
  const int is_set = JS_VALUE_GET_OBJ(map)->class_id == JS_CLASS_SET;
  const JSValue same = js_map_set(ctx, map, 2, arguments, is_set ? MAGIC_SET : 0);
  JS_FreeValue(ctx, key);
  JS_FreeValue(ctx, value);
  if (JS_IsException(same)) return -1;
  JS_FreeValue(ctx, same);
  return 0;
}

/* Maps and sets have their state beside their fields, where freezing does not reach. */
enum { CHANGE_PUT, CHANGE_DELETE, CHANGE_CLEAR };

static JSValue change_map(JSContext* ctx, JSValueConst this_val, int argc, JSValueConst* argv,
                          int magic) {
  const int change = magic >> 1, of = magic & 1 ? MAGIC_SET : 0;
  if (JS_IsObject(this_val) && !JS_VALUE_GET_OBJ(this_val)->extensible)
    return JS_ThrowTypeError(ctx, "a global %s is read-only: keep state in a role's fields",
                             of ? "Set" : "Map");
  if (change == CHANGE_PUT) return js_map_set(ctx, this_val, argc, argv, of);
  if (change == CHANGE_DELETE) return js_map_delete(ctx, this_val, argc, argv, of);
  return js_map_clear(ctx, this_val, argc, argv, of);
}

static int guard_maps(JSContext* ctx) {
  static const char* const names[2][3] = {{"set", "delete", "clear"}, {"add", "delete", "clear"}};
  for (int of = 0; of < 2; of++) {
    for (int change = 0; change < 3; change++) {
      const char* name = names[of][change];
      const int length = change == CHANGE_PUT ? 2 - of : change == CHANGE_DELETE;
      const JSValue function = JS_NewCFunctionMagic(ctx, change_map, name, length,
                                                    JS_CFUNC_generic_magic, change << 1 | of);
      if (JS_DefinePropertyValueStr(ctx, ctx->class_proto[of ? JS_CLASS_SET : JS_CLASS_MAP], name,
                                    function, JS_PROP_WRITABLE | JS_PROP_CONFIGURABLE) < 0)
        return -1;
    }
  }
  return 0;
}

int quickjs_fix(JSContext* ctx, JSValueConst object) {
  JSObject* p = JS_VALUE_GET_OBJ(object);
  /* Object.freeze() would list, sort and redefine the elements. */
  if (p->class_id == JS_CLASS_ARRAY && p->fast_array && p->u.array.count > 0 &&
      property_count(p) == 1) {
    if (convert_fast_array_to_array(ctx, p) < 0) return -1; /* it now has a shape of its own */
    for (int i = 0; i < property_count(p); i++)
      property_at(p, i)->flags &= ~(JS_PROP_WRITABLE | JS_PROP_CONFIGURABLE);
    p->extensible = FALSE;
    return 0;
  }
  const JSValue same = js_object_seal(ctx, JS_UNDEFINED, 1, &object, 1);
  if (JS_IsException(same)) return -1;
  JS_FreeValue(ctx, same);
  return 0;
}

int quickjs_fix_heap(JSContext* ctx) {
  JSRuntime* rt = ctx->rt;
  const size_t threshold = rt->malloc_gc_threshold;
  int result = guard_maps(ctx);
  JS_RunGC(rt);
  rt->malloc_gc_threshold = -1; /* the list stays as it is, but for new ones at its end */
  for (Item* item = NULL; result == 0 && (item = next_item(ctx, item));) {
    JSObject* p = item_object(item);
    if (!p) continue;
    switch (p->class_id) {
      case JS_CLASS_MODULE_NS:
      case JS_CLASS_PROXY:
        continue;
      case JS_CLASS_GENERATOR:
      case JS_CLASS_ARRAY_ITERATOR:
      case JS_CLASS_MAP_ITERATOR:
      case JS_CLASS_SET_ITERATOR:
      case JS_CLASS_STRING_ITERATOR:
      case JS_CLASS_REGEXP_STRING_ITERATOR:
        JS_ThrowTypeError(ctx,
                          "a global iterator would keep state between handlers: "
                          "create it in the handler");
        result = -1;
        continue;
      default:
        result = quickjs_fix(ctx, JS_MKPTR(JS_TAG_OBJECT, p));
    }
    if (result == 0 && p->class_id == JS_CLASS_REGEXP) { /* matching assigns to lastIndex */
      JSShapeProperty* last_index = property_at(p, 0);
      result = js_update_property_flags(ctx, p, &last_index, JS_PROP_WRITABLE);
    }
  }
  rt->malloc_gc_threshold = threshold;
  ctx->eval_internal = NULL;
  return result;
}

struct QuickjsVariables {
  int count;
  struct {
    Item* owner; /* a variable or a regular expression */
    JSValue* place;
    JSValue value;
  } all[];
};

static int is_regexp(const Item* item) {
  return item_object(item) && item_object(item)->class_id == JS_CLASS_REGEXP;
}

/* Marks the variables that some function has, and not as a constant. */
static void mark_changeable(JSContext* ctx) {
  for (Item* item = NULL; (item = next_item(ctx, item));) {
    const JSObject* p = item_object(item);
    if (!p || !js_class_has_bytecode(p->class_id) || !p->u.func.var_refs) continue;
    const JSFunctionBytecode* code = p->u.func.function_bytecode;
    for (int i = 0; i < code->closure_var_count; i++) {
      JSVarRef* variable = p->u.func.var_refs[i];
      if (variable && !code->closure_var[i].is_const) set_mark((Item*)variable, TRUE);
    }
  }
}

QuickjsVariables* quickjs_remember_variables(JSContext* ctx) {
  QuickjsVariables* variables;
  int count = 0;
  for (Item* item = NULL; (item = next_item(ctx, item));)
    count += item_type(item) == JS_GC_OBJ_TYPE_VAR_REF || is_regexp(item);
  JS_RunGC(ctx->rt);
  variables = js_malloc(ctx, sizeof(*variables) + count * sizeof(variables->all[0]));
  if (!variables) return NULL;
  variables->count = 0;
  mark_changeable(ctx);
  for (Item* owner = NULL; (owner = next_item(ctx, owner));) {
    const int is_variable = item_type(owner) == JS_GC_OBJ_TYPE_VAR_REF && is_marked(owner);
    if (!is_variable && !is_regexp(owner)) continue;
    JSValue* place =
        is_variable ? variable_value((JSVarRef*)owner) : &slot_at(item_object(owner), 0)->u.value;
    set_mark(owner, FALSE);
    retain_item(owner);
    variables->all[variables->count].owner = owner;
    variables->all[variables->count].place = place;
    variables->all[variables->count++].value = JS_DupValue(ctx, *place);
  }
  return variables;
}

static inline int is_same(JSValueConst a, JSValueConst b) {
  const int tag = JS_VALUE_GET_NORM_TAG(a);
  if (tag != JS_VALUE_GET_NORM_TAG(b)) return 0;
  if (tag == JS_TAG_INT || tag == JS_TAG_BOOL) return JS_VALUE_GET_INT(a) == JS_VALUE_GET_INT(b);
  if (tag == JS_TAG_FLOAT64) {
    const JSFloat64Union first = {.d = JS_VALUE_GET_FLOAT64(a)};
    const JSFloat64Union second = {.d = JS_VALUE_GET_FLOAT64(b)};
    return first.u64 == second.u64;
  }
  if (tag == JS_TAG_SHORT_BIG_INT)
    return JS_VALUE_GET_SHORT_BIG_INT(a) == JS_VALUE_GET_SHORT_BIG_INT(b);
  return !JS_VALUE_HAS_REF_COUNT(a) || JS_VALUE_GET_PTR(a) == JS_VALUE_GET_PTR(b);
}

QuickjsChange quickjs_restore_variables(JSContext* ctx, QuickjsVariables* variables) {
  QuickjsChange changed = QUICKJS_UNCHANGED;
  for (int i = 0; i < variables->count; i++) {
    JSValue* now = variables->all[i].place;
    if (is_same(*now, variables->all[i].value)) continue;
    set_value(ctx, now, JS_DupValue(ctx, variables->all[i].value));
    const Item* owner = variables->all[i].owner;
    changed = is_regexp(owner) ? QUICKJS_REGEXP_CHANGED : QUICKJS_VARIABLE_CHANGED;
  }
  return changed;
}

void quickjs_free_variables(JSContext* ctx, QuickjsVariables* variables) {
  if (!variables) return;
  for (int i = 0; i < variables->count; i++) {
    JS_FreeValue(ctx, variables->all[i].value);
    release_item(ctx, variables->all[i].owner);
  }
  js_free(ctx, variables);
}

void quickjs_count_steps_anew(JSContext* ctx) {
  _Static_assert(QUICKJS_STEPS_OF_INTERRUPT == JS_INTERRUPT_COUNTER_INIT, "as QuickJS counts");
  ctx->interrupt_counter = JS_INTERRUPT_COUNTER_INIT;
}

int quickjs_count_steps(JSContext* ctx, size_t steps) {
  for (; steps > 0; steps--)
    if (js_poll_interrupts(ctx)) return -1;
  return 0;
}

#include "core/script/interpreter/quickjs_collections.inc"
#include "core/script/interpreter/quickjs_watch.inc"
