/* Access to the reference counts, shapes and stack frames of QuickJS. Their layout is private and
   changes between releases, so no other file names their members. Include this after quickjs.c. */

/* --- Reference counts and the garbage collector ----------------------------------------------- */

typedef JSGCObjectHeader Item; /* an object, a stack frame, a variable, a shape or bytecode */

static JSGCObjectTypeEnum item_type(const Item* item) { return item->gc_obj_type; }
/* Null if the item is no object. */
static JSObject* item_object(const Item* item) {
  return item_type(item) == JS_GC_OBJ_TYPE_JS_OBJECT ? (JSObject*)item : NULL;
}

/* `counted` is an item or a string. */
static int reference_count(const void* counted) {
  return ((const JSRefCountHeader*)counted)->ref_count;
}
static void retain_item(Item* item) { item->ref_count++; }
static void retain_record(JSMapRecord* record) { record->ref_count++; }
static void retain_resolution(JSPromiseFunctionDataResolved* resolved) { resolved->ref_count++; }

static void release_item(JSContext* ctx, Item* item) {
  if (item_type(item) == JS_GC_OBJ_TYPE_VAR_REF) {
    free_var_ref(ctx->rt, (JSVarRef*)item);
  } else if (item_type(item) == JS_GC_OBJ_TYPE_ASYNC_FUNCTION) {
    async_func_free(ctx->rt, (JSAsyncFunctionState*)item);
  } else {
    JS_FreeValue(ctx, JS_MKPTR(JS_TAG_OBJECT, item));
  }
}

/* Enumerates all items, from null to null. */
static Item* next_item(JSContext* ctx, const Item* item) {
  struct list_head* link = item ? item->link.next : ctx->rt->gc_obj_list.next;
  return link == &ctx->rt->gc_obj_list ? NULL : list_entry(link, Item, link);
}

/* The collector expects every mark to be cleared again. */
static void set_mark(Item* item, BOOL mark) { item->mark = mark; }
static BOOL is_marked(const Item* item) { return item->mark; }

/* --- Shapes ----------------------------------------------------------------------------------- */

static JSShape* shape_of(const JSObject* p) { return p->shape; }
/* QuickJS copies such a shape before changing it, as long as someone else holds a reference. */
static BOOL has_shareable_shape(const JSObject* p) { return p->shape->is_hashed; }
static JSObject* prototype_of(const JSObject* p) { return p->shape->proto; }

/* A deleted property still counts, and has a null atom. An array's first property is `length`. */
static int property_count(const JSObject* p) { return p->shape->prop_count; }
static JSShapeProperty* property_at(const JSObject* p, int i) {
  return &get_shape_prop(p->shape)[i];
}
static JSProperty* slot_at(const JSObject* p, int i) { return &p->prop[i]; }

/* --- Stack frames ----------------------------------------------------------------------------- */

static JSStackFrame* running_frame(const JSRuntime* rt) { return rt->current_stack_frame; }
static JSStackFrame* calling_frame(const JSStackFrame* frame) { return frame->prev_frame; }
static JSValueConst frame_function(const JSStackFrame* frame) { return frame->cur_func; }
/* Null for a built-in function. */
static JSFunctionBytecode* frame_code(const JSStackFrame* frame) {
  return JS_GetFunctionBytecode(frame->cur_func);
}
static uint32_t frame_offset(const JSStackFrame* frame) {
  return frame->cur_pc - frame_code(frame)->byte_code_buf;
}
static JSValue* frame_arguments(const JSStackFrame* frame) { return frame->arg_buf; }
/* The local variables, followed by the operand stack. */
static JSValue* frame_locals(const JSStackFrame* frame) { return frame->var_buf; }
static uint32_t frame_local_count(const JSStackFrame* frame) {
  return frame->cur_sp - frame->var_buf;
}
static void advance_frame(JSStackFrame* frame, uint32_t offset, uint32_t local_count) {
  frame->cur_pc = frame_code(frame)->byte_code_buf + offset;
  while (frame_local_count(frame) < local_count) *frame->cur_sp++ = JS_UNDEFINED;
}

static JSValue* variable_value(const JSVarRef* variable) { return variable->pvalue; }
/* The suspended function in whose frame a closure's variable lives; null if it has outlived it. */
static JSAsyncFunctionState* variable_owner(const JSVarRef* variable) {
  return variable->is_detached ? NULL : variable->async_func;
}
