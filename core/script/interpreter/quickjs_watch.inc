/* A part of quickjs_inside.c: implements quickjs_watch.h. quickjs.patch calls the hooks. */

enum { ORIGIN_UNKNOWN, ORIGIN_SCRIPT, ORIGIN_OTHER };

QuickjsWatch* quickjs_watch(JSContext* ctx) { return &ctx->watch; }

static BOOL atom_ends_with(JSContext* ctx, JSAtom atom, const char* suffix) {
  char buffer[1024];
  return has_suffix(JS_AtomGetStr(ctx, buffer, sizeof buffer, atom), suffix);
}

static BOOL is_script_code(JSContext* ctx, JSFunctionBytecode* code) {
  if (code && code->origin == ORIGIN_UNKNOWN) {
    const BOOL is_own =
        code->has_debug && atom_ends_with(ctx, code->debug.filename, ctx->watch.script_file);
    code->origin = is_own ? ORIGIN_SCRIPT : ORIGIN_OTHER;
  }
  return code && code->origin == ORIGIN_SCRIPT;
}

int quickjs_is_script_function(JSContext* ctx, JSValueConst function) {
  return is_script_code(ctx, JS_GetFunctionBytecode(function));
}

int quickjs_is_runtime_function(JSContext* ctx, JSValueConst function) {
  const JSObject* p = JS_VALUE_GET_OBJ(function);
  if (p->class_id == JS_CLASS_BOUND_FUNCTION) function = p->u.bound_function->func_obj;
  return JS_GetFunctionBytecode(function) && !quickjs_is_script_function(ctx, function);
}

const void* quickjs_script_instruction(JSContext* ctx) {
  JSStackFrame* frame = running_frame(ctx->rt);
  while (frame && !is_script_code(ctx, frame_code(frame))) frame = calling_frame(frame);
  return frame ? frame_code(frame)->byte_code_buf + frame_offset(frame) : NULL;
}

/* --- Hooks ------------------------------------------------------------------------------------ */

static void report_access(JSContext* ctx, QuickjsAccess access) {
  if (!ctx->watch.callback) return;
  JSStackFrame* frame = running_frame(ctx->rt);
  while (frame && !frame_code(frame)) frame = calling_frame(frame);
  if (frame && is_script_code(ctx, frame_code(frame))) ctx->watch.callback(ctx, &access);
}

static inline void watch_read(JSContext* ctx, JSObject* p, JSAtom name, JSValueConst value) {
  if (unlikely(ctx->watch.names[name & 255] || JS_TAG_IS_FLOAT64(JS_VALUE_GET_TAG(value))))
    report_access(ctx, (QuickjsAccess){QUICKJS_READ, JS_MKPTR(JS_TAG_OBJECT, p), name, &value, 1});
}

static inline void watch_write(JSContext* ctx, JSValueConst object) {
  if (unlikely(ctx->watch.reports_writes) && JS_IsObject(object))
    report_access(ctx, (QuickjsAccess){QUICKJS_WRITE, object});
}

static inline void watch_call(JSContext* ctx, JSValueConst function, int count, JSValue* given) {
  const JSStackFrame* frame = running_frame(ctx->rt);
  if (ctx->watch.reports_calls && frame && is_script_code(ctx, frame_code(frame)))
    report_access(ctx, (QuickjsAccess){QUICKJS_CALL, function, JS_ATOM_NULL, given, count});
}

static void watch_comparison(JSContext* ctx, JSValueConst a, JSValueConst b) {
  const JSValue both[] = {a, b};
  const BOOL are_one = JS_VALUE_GET_PTR(a) == JS_VALUE_GET_PTR(b);
  if (JS_VALUE_GET_OBJ(a)->class_id >= JS_CLASS_INIT_COUNT || (are_one && ctx->watch.reports_writes))
    report_access(ctx, (QuickjsAccess){QUICKJS_COMPARISON, a, JS_ATOM_NULL, both, 2});
}

/* These functions reveal the values of fields without reading them. */
static void watch_descriptors(JSContext* ctx, JSValueConst object) {
  JSObject* p = JS_IsObject(object) ? JS_VALUE_GET_OBJ(object) : NULL;
  for (int i = 0; p && i < property_count(p); i++) {
    const JSAtom name = property_at(p, i)->atom;
    if (name != JS_ATOM_NULL) watch_read(ctx, p, name, quickjs_own(object, name));
  }
}

/* Spreading and Object.assign() only pass the order of the keys on, and freezing ignores it. */
static void watch_keys(JSContext* ctx, JSObject* p) {
  const JSStackFrame* frame = running_frame(ctx->rt);
  if (!frame || !JS_IsObject(frame_function(frame))) return;
  const JSObject* function = JS_VALUE_GET_OBJ(frame_function(frame));
  if (frame_code(frame)) {
    if (frame_code(frame)->byte_code_buf[frame_offset(frame) - 1] != OP_for_in_start) return;
  } else if (function->class_id != JS_CLASS_C_FUNCTION ||
             function->u.cfunc.c_function.generic == js_object_assign ||
             function->u.cfunc.c_function.generic_magic == js_object_seal) {
    return;
  }
  report_access(ctx, (QuickjsAccess){QUICKJS_ITERATION, JS_MKPTR(JS_TAG_OBJECT, p)});
}

/* With magic, slice is splice. */
static BOOL changes_receiver(const JSObject* function) {
  const JSCFunctionType is = function->u.cfunc.c_function;
  if (is.generic_magic == js_array_slice) return function->u.cfunc.magic;
  return is.generic_magic == change_map || is.generic_magic == js_array_push ||
         is.generic_magic == js_array_pop || is.generic == js_array_reverse ||
         is.generic == js_array_sort || is.generic == js_array_copyWithin;
}

static void watch_built_in(JSContext* ctx, const JSObject* function, JSValueConst self,
                           JSValueConst first) {
  const JSCFunctionType is = function->u.cfunc.c_function;
  /* A Map or Set compares a new key with the others, also while its constructor fills it. */
  if (is.generic_magic == change_map && JS_IsObject(first) && JS_IsObject(self))
    watch_comparison(ctx, first, self);
  if (is.generic_magic == js_create_map_iterator || is.generic_magic == js_map_forEach) {
    if (JS_IsObject(self)) report_access(ctx, (QuickjsAccess){QUICKJS_ITERATION, self});
  } else if (is.generic_magic == js_object_getOwnPropertyDescriptor ||
             is.generic == js_object_getOwnPropertyDescriptors) {
    watch_descriptors(ctx, first);
  } else if (ctx->watch.reports_writes && changes_receiver(function)) {
    watch_write(ctx, self);
  }
}

/* --- The results of a function ---------------------------------------------------------------- */

static const uint8_t* next_instruction(const uint8_t* pc) {
  return pc + short_opcode_info(*pc).size;
}

static BOOL is_method_call(int op) { return op == OP_call_method || op == OP_tail_call_method; }

/* Returns false for an instruction whose value cannot describe anything. */
static BOOL describe_result(const uint8_t* pc, JSAtom method, QuickjsResult* result) {
  const int op = *pc, format = short_opcode_info(op).fmt;
  result->name = JS_ATOM_NULL;
  result->instruction = next_instruction(pc);
  if (op == OP_push_atom_value || op == OP_add || op == OP_define_field || op == OP_throw) {
    result->kind = QUICKJS_LITERAL;
  } else if (format == OP_FMT_npop || format == OP_FMT_npopx) {
    result->kind = QUICKJS_CALL_RESULT;
    if (is_method_call(op)) result->name = method;
  } else if (op == OP_get_field || op == OP_get_array_el) {
    result->kind = QUICKJS_FIELD;
    if (op == OP_get_field) result->name = get_u32(pc + 1);
  } else {
    result->kind = QUICKJS_VARIABLE;
    return format == OP_FMT_loc || format == OP_FMT_loc8 ||
           format == OP_FMT_none_loc || format == OP_FMT_arg || format == OP_FMT_none_arg ||
           format == OP_FMT_var_ref || format == OP_FMT_none_var_ref;
  }
  return TRUE;
}

int quickjs_has_result(JSValueConst function, QuickjsTestResult* test, void* to) {
  enum { NESTED_CALLS_MAX = 32 };
  const JSFunctionBytecode* code = JS_GetFunctionBytecode(function);
  const uint8_t* const end = code->byte_code_buf + code->byte_code_len;
  QuickjsResult result = {0};
  for (const uint8_t* pc = code->byte_code_buf; pc < end; pc = next_instruction(pc)) {
    result.is_conditional |=
        *pc == OP_if_true || *pc == OP_if_false || *pc == OP_if_true8 || *pc == OP_if_false8;
  }
  JSAtom methods[NESTED_CALLS_MAX] = {0};
  unsigned depth = 0;
  for (const uint8_t* pc = code->byte_code_buf; pc < end; pc = next_instruction(pc)) {
    if (*pc == OP_get_field2) methods[++depth % NESTED_CALLS_MAX] = get_u32(pc + 1);
    if (*pc == OP_get_array_el2) methods[++depth % NESTED_CALLS_MAX] = JS_ATOM_NULL;
    const JSAtom method = is_method_call(*pc) ? methods[depth-- % NESTED_CALLS_MAX] : JS_ATOM_NULL;
    const uint8_t* next = next_instruction(pc);
    /* The left operand of || is a result too. */
    const BOOL is_kept =
        next + 1 < end && *next == OP_dup && (next[1] == OP_if_true || next[1] == OP_if_true8);
    /* A return from a loop first closes the loop, which begins with OP_nip_catch. */
    const BOOL is_returned = next < end && (*next == OP_return || *next == OP_nip_catch);
    const BOOL is_result = is_kept || is_returned || *pc == OP_throw || *pc == OP_tail_call ||
                           *pc == OP_tail_call_method;
    if (is_result && describe_result(pc, method, &result) && test(to, &result)) return TRUE;
  }
  return FALSE;
}
