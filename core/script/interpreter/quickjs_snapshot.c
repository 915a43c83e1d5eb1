/* One set of transfer functions both saves and restores: each writes its argument when saving, and
   assigns it when restoring. The first mention of an object transfers only what is needed to
   allocate it. Its contents follow later, in breadth-first order, so cycles need no recursion.

   This needs the private structures of QuickJS, so it is compiled together with that source. */
#include "core/script/interpreter/quickjs_snapshot.h"

#include "core/script/interpreter/quickjs_inside.c"

enum { SNAPSHOT_BYTES_MAX = 1 << 20, SNAPSHOT_DEPTH_MAX = 100 };

/* --- Maps from addresses to numbers ----------------------------------------------------------- */

typedef struct {
  const void* address;
  int number;
} AddressSlot;

/* A hash table with linear probing, which is at most half full. All zeros is an empty map. */
typedef struct {
  AddressSlot* slots;
  uint32_t capacity; /* a power of two */
  uint32_t count;
} AddressMap;

static AddressSlot* address_slot(const AddressMap* map, const void* address) {
  for (uint32_t i = (uintptr_t)address * UINT64_C(0x9e3779b97f4a7c15) >> 32;; i++) {
    AddressSlot* slot = &map->slots[i & (map->capacity - 1)];
    if (!slot->address || slot->address == address) return slot;
  }
}

static int find_address(const AddressMap* map, const void* address) {
  const AddressSlot* slot = map->count > 0 ? address_slot(map, address) : NULL;
  return slot && slot->address ? slot->number : -1;
}

static int put_address(JSContext* ctx, AddressMap* map, const void* address, size_t number) {
  if (2 * map->count >= map->capacity) {
    AddressMap larger = {NULL, max_uint32(256, 2 * map->capacity), map->count};
    larger.slots = js_mallocz(ctx, larger.capacity * sizeof(AddressSlot));
    if (!larger.slots) return -1;
    for (uint32_t i = 0; i < map->capacity; i++)
      if (map->slots[i].address) *address_slot(&larger, map->slots[i].address) = map->slots[i];
    js_free(ctx, map->slots);
    *map = larger;
  }
  *address_slot(map, address) = (AddressSlot){address, (int)number};
  map->count++;
  return 0;
}

/* --- The frozen heap -------------------------------------------------------------------------- */

struct QuickjsHeap {
  JSContext* ctx;
  DynBuf items; /* of Item*, by number */
  AddressMap numbers;
  uint32_t fingerprint; /* differs if another version of Netsplit has loaded the same script */
  JSAtom leaf_marker;
  JSAtom script_file;
  BOOL failed;
};

static size_t heap_size(const QuickjsHeap* heap) { return heap->items.size / sizeof(Item*); }
static Item* heap_item(const QuickjsHeap* heap, size_t i) { return ((Item**)heap->items.buf)[i]; }

static void number_item(JSRuntime* rt, Item* item) {
  QuickjsHeap* heap = rt->user_opaque;
  if (item_type(item) == JS_GC_OBJ_TYPE_SHAPE) { /* builds may share shapes differently */
    mark_children(rt, item, number_item);
  } else if (!heap->failed && find_address(&heap->numbers, item) < 0) {
    heap->failed = put_address(heap->ctx, &heap->numbers, item, heap_size(heap)) < 0 ||
                   dbuf_put(&heap->items, (const uint8_t*)&item, sizeof item) < 0;
  }
}

static BOOL is_pending_promise(const Item* item) {
  const JSObject* p = item_object(item);
  return p && p->class_id == JS_CLASS_PROMISE &&
         p->u.promise_data->promise_state == JS_PROMISE_PENDING;
}

QuickjsHeap* quickjs_number_heap(JSContext* ctx, const JSValue* roots, int count,
                                 const char* script_file) {
  QuickjsHeap* heap = js_mallocz(ctx, sizeof *heap);
  if (!heap) return NULL;
  heap->ctx = ctx;
  js_dbuf_init(ctx, &heap->items);
  heap->leaf_marker = JS_NewAtom(ctx, "_#call");
  heap->script_file = JS_NewAtom(ctx, script_file);
  void* const user_opaque = ctx->rt->user_opaque;
  ctx->rt->user_opaque = heap; /* a JS_MarkFunc gets no other argument */
  for (int i = 0; i < count; i++) JS_MarkValue(ctx->rt, roots[i], number_item);
  number_item(ctx->rt, &ctx->header);
  for (size_t i = 0; i < heap_size(heap) && !heap->failed; i++) {
    Item* item = heap_item(heap, i);
    mark_children(ctx->rt, item, number_item);
    if (item_type(item) == JS_GC_OBJ_TYPE_FUNCTION_BYTECODE)
      heap->fingerprint = heap->fingerprint * 31 + i + ((JSFunctionBytecode*)item)->byte_code_len;
    if (is_pending_promise(item)) {
      JS_ThrowTypeError(ctx, "a global promise would keep state between handlers: create it in "
                             "the handler");
      heap->failed = TRUE;
    }
  }
  ctx->rt->user_opaque = user_opaque;
  if (!heap->failed) return heap;
  quickjs_free_heap(ctx, heap);
  return NULL;
}

void quickjs_free_heap(JSContext* ctx, QuickjsHeap* heap) {
  if (!heap) return;
  dbuf_free(&heap->items);
  js_free(ctx, heap->numbers.slots);
  JS_FreeAtom(ctx, heap->leaf_marker);
  JS_FreeAtom(ctx, heap->script_file);
  js_free(ctx, heap);
}

JSValue quickjs_global_data(JSContext* ctx) {
  QuickjsHeap* heap = quickjs_number_heap(ctx, NULL, 0, "");
  JSValue list = heap ? JS_NewArray(ctx) : JS_EXCEPTION;
  for (size_t i = 0; !JS_IsException(list) && i < heap_size(heap); i++) {
    if (!item_object(heap_item(heap, i))) continue;
    const JSValue object = JS_MKPTR(JS_TAG_OBJECT, heap_item(heap, i));
    if (quickjs_kind(object) > QUICKJS_SET) continue;
    if (quickjs_append(ctx, list, JS_DupValue(ctx, object)) < 0)
      set_value(ctx, &list, JS_EXCEPTION);
  }
  quickjs_free_heap(ctx, heap);
  return list;
}

void quickjs_discard_jobs(JSContext* ctx) {
  while (!list_empty(&ctx->rt->job_list)) {
    JSJobEntry* job = list_entry(ctx->rt->job_list.next, JSJobEntry, link);
    list_del(&job->link);
    for (int i = 0; i < job->argc; i++) JS_FreeValue(ctx, job->argv[i]);
    js_free(ctx, job);
  }
}

int quickjs_is_async_function(JSValueConst value) {
  return JS_IsObject(value) && JS_VALUE_GET_OBJ(value)->class_id == JS_CLASS_ASYNC_FUNCTION;
}

/* --- The caller's position -------------------------------------------------------------------- */

static JSStackFrame* awaiting_frame(JSStackFrame* frame) {
  if (!quickjs_is_async_function(frame_function(frame))) return NULL;
  const JSValueConst resolve = container_of(frame, JSAsyncFunctionState, frame)->resolving_funcs[0];
  const JSPromiseFunctionData* function = JS_GetOpaque(resolve, JS_CLASS_PROMISE_RESOLVE_FUNCTION);
  JSPromiseData* promise = function ? JS_GetOpaque(function->promise, JS_CLASS_PROMISE) : NULL;
  if (!promise || list_empty(&promise->promise_reactions[0])) return NULL;
  const JSPromiseReactionData* reaction =
      list_entry(promise->promise_reactions[0].next, JSPromiseReactionData, link);
  JSAsyncFunctionState* state = JS_GetOpaque(reaction->handler, JS_CLASS_ASYNC_FUNCTION_RESOLVE);
  return state ? &state->frame : NULL;
}

int quickjs_calling_line(JSContext* ctx, int* column) {
  JSStackFrame* frame = running_frame(ctx->rt);
  BOOL is_running = TRUE;
  for (int depth = 0; frame && depth < QUICKJS_CALLS_MAX; depth++) {
    JSFunctionBytecode* code = frame_code(frame);
    if (is_script_code(ctx, code))
      return find_line_num(ctx, code, frame_offset(frame) - 1, column);
    is_running = is_running && calling_frame(frame);
    frame = is_running ? calling_frame(frame) : awaiting_frame(frame);
  }
  return 0;
}

#include "core/script/interpreter/quickjs_snapshot_values.inc"

#include "core/script/interpreter/quickjs_snapshot_objects.inc"

/* --- Whole snapshots -------------------------------------------------------------------------- */

static void begin_snapshot(Snapshot* s, JSContext* ctx, const QuickjsHeap* heap,
                           JSValueConst self) {
  s->ctx = ctx;
  s->heap = heap;
  js_dbuf_init(ctx, &s->out);
  js_dbuf_init(ctx, &s->entries);
  js_dbuf_init(ctx, &s->places);
  dbuf_realloc(&s->entries, 128 * sizeof(Entry)); /* a failure shows at the first use */
  if (!s->restoring) dbuf_realloc(&s->out, 2048);
  s->next_leaf = 1;
  if (s->restoring) JS_DupValue(ctx, self);
  add_entry(s, &JS_VALUE_GET_OBJ(self)->header, FALSE);
}

static void transfer_all(Snapshot* s, JSValue* root) {
  const uint32_t own_fingerprint = s->heap->fingerprint & 0xffffff;
  if (transfer_number(s, own_fingerprint) != own_fingerprint) fail_damaged(s);
  transfer_value(s, root);
  for (size_t i = 0; i < entry_count(s) && !s->failed; i++) {
    const Entry entry = *entry_at(s, i);
    s->is_behind_script = entry.is_behind_script;
    if (entry.has_contents) transfer_contents(s, entry.item);
  }
  for (size_t i = 0; i < entry_count(s) && !s->failed; i++) {
    if (entry_at(s, i)->has_contents) transfer_map_position(s, entry_at(s, i)->item);
  }
}

static void end_snapshot(Snapshot* s) {
  for (size_t i = 0; s->restoring && i < entry_count(s); i++)
    release_item(s->ctx, entry_at(s, i)->item);
  dbuf_free(&s->out);
  dbuf_free(&s->entries);
  dbuf_free(&s->places);
  js_free(s->ctx, s->entry_numbers.slots);
  js_free(s->ctx, s->place_numbers.slots);
}

JSValue quickjs_save(JSContext* ctx, const QuickjsHeap* heap, JSValueConst root, JSValueConst self,
                     JSValueConst lines) {
  Snapshot s = {.lines = lines};
  s.leaves = check(&s, JS_NewArray(ctx));
  if (!s.failed && quickjs_append(ctx, s.leaves, JS_NULL) < 0) s.failed = TRUE;
  begin_snapshot(&s, ctx, heap, self);
  if (!s.failed) find_places_in(&s, JS_VALUE_GET_OBJ(self));
  transfer_all(&s, &root);
  if (!s.failed) {
    const JSValue text = check(&s, JS_NewStringLen(ctx, (const char*)s.out.buf, s.out.size));
    JS_VALUE_GET_OBJ(s.leaves)->u.array.u.values[0] = text;
  }
  end_snapshot(&s);
  if (!s.failed) return s.leaves;
  JS_FreeValue(ctx, s.leaves);
  return JS_EXCEPTION;
}

JSValue quickjs_restore(JSContext* ctx, const QuickjsHeap* heap, JSValueConst snapshot,
                        JSValueConst self) {
  Snapshot s = {.restoring = TRUE, .leaves = snapshot};
  JSValue root = JS_UNDEFINED;
  begin_snapshot(&s, ctx, heap, self);
  const BOOL is_array = quickjs_kind(snapshot) == QUICKJS_ARRAY;
  const JSValueConst text = is_array ? quickjs_element(snapshot, 0) : JS_UNDEFINED;
  if (JS_VALUE_GET_TAG(text) == JS_TAG_STRING) {
    s.in = JS_VALUE_GET_STRING(text)->u.str8;
    s.in_end = s.in + JS_VALUE_GET_STRING(text)->len;
  }
  transfer_all(&s, &root);
  end_snapshot(&s);
  if (!s.failed) return root;
  JS_FreeValue(ctx, root);
  return JS_EXCEPTION;
}
