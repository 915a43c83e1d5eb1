/* A part of quickjs_snapshot.c: allocates each kind of item, and transfers its contents. Zeroed
   memory holds valid values, so the garbage collector may visit an item before it is filled. */

/* The built-in closures that promises create. */
static JSCFunctionData* const promise_closures[] = {
    js_promise_all_resolve_element, js_promise_finally_value_thunk, js_promise_finally_thrower,
    js_promise_then_finally_func};

/* --- Allocation ------------------------------------------------------------------------------- */

/* Takes `data`, which becomes the object's internal data. */
static JSObject* new_object(Snapshot* s, JSObject* prototype, int class_id, void* data) {
  const JSValue base = prototype ? JS_MKPTR(JS_TAG_OBJECT, prototype) : JS_NULL;
  const JSValue made =
      s->failed ? JS_UNDEFINED : check(s, JS_NewObjectProtoClass(s->ctx, base, class_id));
  if (s->failed) {
    js_free(s->ctx, data);
    return NULL;
  }
  if (data) JS_VALUE_GET_OBJ(made)->u.opaque = data;
  return JS_VALUE_GET_OBJ(made);
}

static void* allocate(Snapshot* s, size_t size) {
  void* data = s->failed ? NULL : js_mallocz(s->ctx, size);
  if (!data) s->failed = TRUE;
  return data;
}

static JSObject* transfer_new_function(Snapshot* s, JSObject* p, JSObject* prototype,
                                       int class_id) {
  JSFunctionBytecode* code = (JSFunctionBytecode*)transfer_item(
      s, p ? &p->u.func.function_bytecode->header : NULL, JS_GC_OBJ_TYPE_FUNCTION_BYTECODE);
  if (p || !code) return p;
  JSVarRef** variables = allocate(s, (code->closure_var_count + 1) * sizeof(JSVarRef*));
  p = new_object(s, prototype, class_id, variables);
  if (!p) return NULL;
  retain_item((Item*)code);
  p->u.func.function_bytecode = code;
  p->u.func.var_refs = variables;
  p->u.func.home_object = NULL;
  const JSValue function = JS_MKPTR(JS_TAG_OBJECT, p);
  const JSAtom name = code->func_name ? code->func_name : JS_ATOM_empty_string;
  js_function_set_properties(s->ctx, function, name, code->defined_arg_count);
  if (code->has_prototype) {
    JS_DefineAutoInitProperty(s->ctx, function, JS_ATOM_prototype, JS_AUTOINIT_ID_PROTOTYPE, NULL,
                              JS_PROP_WRITABLE);
  }
  return p;
}

/* A promise has at most one pair of resolving functions that can still take effect. */
static JSObject* transfer_new_resolver(Snapshot* s, JSObject* p, JSObject* prototype,
                                       int class_id) {
  const JSPromiseFunctionData* own = p ? p->u.promise_function_data : NULL;
  const BOOL is_live = own && !own->presolved->already_resolved;
  JSObject* promise = transfer_object(s, is_live ? JS_VALUE_GET_OBJ(own->promise) : NULL);
  if (p) return p;
  p = new_object(s, prototype, class_id, NULL);
  JSPromiseFunctionData* data = promise ? allocate(s, sizeof *data) : NULL;
  if (!data) return p; /* without data, the function does nothing */
  Entry* entry = entry_at(s, s->last_entry);
  if (!entry->resolved) entry->resolved = allocate(s, sizeof *entry->resolved);
  if (s->failed) {
    js_free(s->ctx, data);
    return p;
  }
  retain_resolution(entry->resolved);
  data->presolved = entry->resolved;
  data->promise = JS_DupValue(s->ctx, JS_MKPTR(JS_TAG_OBJECT, promise));
  p->u.promise_function_data = data;
  return p;
}

static JSObject* transfer_new_promise_closure(Snapshot* s, JSObject* p, JSObject* prototype) {
  const JSCFunctionDataRecord own = p ? *p->u.c_function_data_record : (JSCFunctionDataRecord){0};
  uint32_t function = 0;
  while (p && function < countof(promise_closures) && promise_closures[function] != own.func)
    function++;
  function = transfer_number(s, function);
  if (function >= countof(promise_closures))
    fail(s, "this built-in function cannot be kept across an await");
  const uint8_t length = transfer_number(s, own.length);
  const uint8_t count = transfer_number(s, own.data_len);
  const uint16_t magic = transfer_number(s, own.magic);
  JSCFunctionDataRecord* data = p ? NULL : allocate(s, sizeof *data + count * sizeof(JSValue));
  if (!data) return p;
  *data = (JSCFunctionDataRecord){promise_closures[function], length, count, magic};
  return new_object(s, prototype, JS_CLASS_C_FUNCTION_DATA, data);
}

static JSObject* transfer_new_regexp(Snapshot* s, JSObject* p) {
  JSValue pattern = p ? JS_MKPTR(JS_TAG_STRING, p->u.regexp.pattern) : JS_UNDEFINED;
  JSValue code = p ? JS_MKPTR(JS_TAG_STRING, p->u.regexp.bytecode) : JS_UNDEFINED;
  transfer_string(s, &pattern);
  transfer_string(s, &code);
  if (p) return p;
  const JSValue made =
      check(s, js_regexp_constructor_internal(s->ctx, JS_UNDEFINED, pattern, code));
  return JS_IsObject(made) ? JS_VALUE_GET_OBJ(made) : NULL;
}

/* A Map hashes its keys by their identity, so an object needs its identity before its contents. */
static JSObject* transfer_new_plain_object(Snapshot* s, JSObject* p, JSObject* prototype) {
  JSObject* original = p ? JS_VALUE_GET_OBJ(quickjs_identity(JS_MKPTR(JS_TAG_OBJECT, p))) : NULL;
  original = transfer_object(s, original != p ? original : NULL);
  if (p) return p;
  p = new_object(s, prototype, JS_CLASS_OBJECT, NULL);
  if (!p || !original) return p;
  const JSValue copy = JS_MKPTR(JS_TAG_OBJECT, p);
  if (quickjs_set_identity(s->ctx, copy, JS_MKPTR(JS_TAG_OBJECT, original)) < 0) s->failed = TRUE;
  return p;
}

/* The size of a class's internal data; -1 if the class cannot be saved. */
static int data_size_of(int class_id) {
  switch (class_id) {
    case JS_CLASS_ARRAY:
    case JS_CLASS_ERROR:
    case JS_CLASS_ASYNC_FUNCTION_RESOLVE:
    case JS_CLASS_ASYNC_FUNCTION_REJECT:
      return 0;
    case JS_CLASS_ARRAY_ITERATOR:
    case JS_CLASS_STRING_ITERATOR:
      return sizeof(JSArrayIteratorData);
    case JS_CLASS_MAP_ITERATOR:
    case JS_CLASS_SET_ITERATOR:
      return sizeof(JSMapIteratorData);
    case JS_CLASS_FOR_IN_ITERATOR:
      return sizeof(JSForInIterator);
    case JS_CLASS_GENERATOR:
      return sizeof(JSGeneratorData);
    case JS_CLASS_PROMISE:
      return sizeof(JSPromiseData);
    default:
      return -1;
  }
}

static void fail_for_class(Snapshot* s, int class_id) {
  char name[ATOM_GET_STR_BUF_SIZE];
  char text[200];
  const JSAtom class_name = s->ctx->rt->class_array[class_id].class_name;
  snprintf(text, sizeof text,
           "an object of the class %s cannot be kept across an await: use arrays and plain objects",
           JS_AtomGetStr(s->ctx, name, sizeof name, class_name));
  fail(s, text);
}

/* `p` is null when restoring. */
static JSObject* transfer_new_object(Snapshot* s, JSObject* p) {
  const int class_id = transfer_number(s, p ? p->class_id : 0) % JS_CLASS_INIT_COUNT;
  JSObject* prototype = transfer_object(s, p ? prototype_of(p) : NULL);
  if (s->failed) return NULL;
  if (class_id == JS_CLASS_OBJECT) return transfer_new_plain_object(s, p, prototype);
  if (js_class_has_bytecode(class_id)) return transfer_new_function(s, p, prototype, class_id);
  if (class_id == JS_CLASS_PROMISE_RESOLVE_FUNCTION || class_id == JS_CLASS_PROMISE_REJECT_FUNCTION)
    return transfer_new_resolver(s, p, prototype, class_id);
  if (class_id == JS_CLASS_C_FUNCTION_DATA) return transfer_new_promise_closure(s, p, prototype);
  if (class_id == JS_CLASS_REGEXP) return transfer_new_regexp(s, p);
  if (class_id == JS_CLASS_BOUND_FUNCTION) {
    const uint16_t count = transfer_number(s, p ? p->u.bound_function->argc : 0);
    JSBoundFunction* data = p ? NULL : allocate(s, sizeof *data + count * sizeof(JSValue));
    if (data) data->argc = count;
    return p ? p : new_object(s, prototype, class_id, data);
  }
  if (class_id == JS_CLASS_MAP || class_id == JS_CLASS_SET) {
    if (p) return p;
    const JSValue map = check(s, quickjs_new_map(s->ctx, class_id == JS_CLASS_SET));
    if (prototype && !s->failed) JS_SetPrototype(s->ctx, map, JS_MKPTR(JS_TAG_OBJECT, prototype));
    return s->failed ? NULL : JS_VALUE_GET_OBJ(map);
  }
  const int size = data_size_of(class_id);
  if (size < 0) fail_for_class(s, class_id);
  if (p) return p;
  p = new_object(s, prototype, class_id, size > 0 ? allocate(s, size) : NULL);
  for (int i = 0; p && class_id == JS_CLASS_PROMISE && i < 2; i++)
    init_list_head(&p->u.promise_data->promise_reactions[i]);
  return p;
}

/* Arguments without a parameter are dropped: the function's first instructions have copied them. */
static JSAsyncFunctionState* transfer_new_frame(Snapshot* s, JSAsyncFunctionState* state) {
  if (state && state->is_completed) fail_damaged(s);
  if (s->failed) return NULL;
  JSObject* function =
      transfer_object(s, state ? JS_VALUE_GET_OBJ(frame_function(&state->frame)) : NULL);
  if (state || !function) return state;
  state = async_func_init(s->ctx, JS_MKPTR(JS_TAG_OBJECT, function), JS_UNDEFINED, 0, NULL);
  if (!state) s->failed = TRUE;
  return state;
}

/* A closure's variable either lives in a suspended frame, or has outlived its frame. */
static JSVarRef* transfer_new_variable(Snapshot* s, JSVarRef* variable) {
  JSAsyncFunctionState* state = variable ? variable_owner(variable) : NULL;
  state = (JSAsyncFunctionState*)transfer_item(s, (Item*)state, JS_GC_OBJ_TYPE_ASYNC_FUNCTION);
  if (state) {
    JSStackFrame* frame = &state->frame;
    const JSValue* value = variable ? variable_value(variable) : NULL;
    const BOOL is_argument = transfer_number(s, variable && value < frame_locals(frame));
    const JSValue* first = is_argument ? frame_arguments(frame) : frame_locals(frame);
    const int index = transfer_number(s, variable ? value - first : 0);
    if (!variable && !s->failed) variable = get_var_ref(s->ctx, frame, index, is_argument);
  } else if (!variable && !s->failed) {
    variable = js_create_module_var(s->ctx, FALSE);
  }
  if (!variable) s->failed = TRUE;
  return variable;
}

/* Returns a new reference when restoring. */
static Item* transfer_new_item(Snapshot* s, Item* item) {
  if (s->restoring) item = NULL;
  switch (transfer_number(s, item ? item_type(item) : 0)) {
    case JS_GC_OBJ_TYPE_JS_OBJECT:
      return (Item*)transfer_new_object(s, (JSObject*)item);
    case JS_GC_OBJ_TYPE_ASYNC_FUNCTION:
      return (Item*)transfer_new_frame(s, (JSAsyncFunctionState*)item);
    case JS_GC_OBJ_TYPE_VAR_REF:
      return (Item*)transfer_new_variable(s, (JSVarRef*)item);
    default:
      return NULL;
  }
}

/* --- Contents --------------------------------------------------------------------------------- */

static void transfer_values(Snapshot* s, JSValue* values, size_t count) {
  for (size_t i = 0; i < count && !s->failed; i++) transfer_value(s, &values[i]);
}

static void transfer_frame(Snapshot* s, JSAsyncFunctionState* state) {
  JSStackFrame* frame = &state->frame;
  JSFunctionBytecode* code = frame_code(frame);
  const uint32_t pc = transfer_number(s, frame_offset(frame));
  const uint32_t count = transfer_number(s, frame_local_count(frame));
  if (pc > code->byte_code_len || count > code->var_count + code->stack_size) fail_damaged(s);
  if (s->failed) return;
  advance_frame(frame, pc, count);
  if (!s->restoring && !s->is_behind_script && code->debug.filename == s->heap->script_file) {
    int column = 0;
    const int line = find_line_num(s->ctx, code, pc - 1, &column);
    if (quickjs_append(s->ctx, s->lines, JS_NewInt32(s->ctx, line)) < 0) s->failed = TRUE;
    s->is_behind_script = TRUE;
  }
  transfer_value(s, &state->this_val);
  transfer_values(s, state->resolving_funcs, 2);
  transfer_values(s, frame_arguments(frame), code->arg_count);
  transfer_values(s, frame_locals(frame), count);
}

static void transfer_promise(Snapshot* s, JSPromiseData* promise) {
  promise->promise_state = transfer_number(s, promise->promise_state);
  promise->is_handled = transfer_number(s, promise->is_handled);
  transfer_value(s, &promise->promise_result);
  for (int i = 0; i < 2; i++) {
    struct list_head* reactions = &promise->promise_reactions[i];
    for (struct list_head* link = reactions; transfer_number(s, link->next != reactions);) {
      if (s->restoring) {
        JSPromiseReactionData* added = allocate(s, sizeof *added);
        if (!added) return;
        list_add_tail(&added->link, reactions);
      }
      link = link->next;
      JSPromiseReactionData* reaction = list_entry(link, JSPromiseReactionData, link);
      transfer_values(s, reaction->resolving_funcs, 2);
      transfer_value(s, &reaction->handler);
    }
  }
}

/* The elements go in the order of their indexes, whatever the order in which they were added. */
static void transfer_elements(Snapshot* s, JSObject* p) {
  const JSValue array = JS_MKPTR(JS_TAG_OBJECT, p);
  const uint32_t length = transfer_number(s, quickjs_length(array));
  for (uint32_t i = 0; i < length && !s->failed; i++) {
    JSValue element = JS_UNINITIALIZED; /* a hole */
    if (p->fast_array ? i < p->u.array.count : !!find_own_property1(p, __JS_AtomFromUInt32(i)))
      element = quickjs_element(array, i);
    transfer_value(s, &element);
    if (s->restoring && !JS_IsUninitialized(element) &&
        JS_DefinePropertyValueUint32(s->ctx, array, i, element, JS_PROP_C_W_E) < 0)
      s->failed = TRUE;
  }
  if (s->restoring && !s->failed) slot_at(p, 0)->u.value = JS_NewUint32(s->ctx, length);
}

static void transfer_records(Snapshot* s, JSObject* p) {
  JSMapState* map = p->u.map_state;
  JSMapRecord* record = next_record(map, &map->records);
  while (transfer_number(s, record != NULL)) {
    JSValue pair[] = {record ? record->key : JS_UNDEFINED, record ? record->value : JS_UNDEFINED};
    transfer_values(s, pair, 2);
    if (record) {
      record = next_record(map, &record->link);
    } else if (quickjs_put(s->ctx, JS_MKPTR(JS_TAG_OBJECT, p), pair[0], pair[1]) < 0) {
      s->failed = TRUE;
    }
  }
}

/* A Map in a field comes back sorted, so an iterator's position is the list of the keys that it has
   passed. Restoring moves those keys to the front. Requires: all maps have their records. */
static void transfer_map_position(Snapshot* s, Item* item) {
  const JSObject* p = (JSObject*)item;
  if (item_type(item) != JS_GC_OBJ_TYPE_JS_OBJECT ||
      (p->class_id != JS_CLASS_MAP_ITERATOR && p->class_id != JS_CLASS_SET_ITERATOR))
    return;
  JSMapIteratorData* iterator = p->u.map_iterator_data;
  if (!JS_IsObject(iterator->obj)) return;
  note_touch(iterator->obj, NULL);
  JSMapState* map = JS_VALUE_GET_OBJ(iterator->obj)->u.map_state;
  struct list_head* link = &map->records;
  if (!s->restoring) {
    while (iterator->cur_record && link != &iterator->cur_record->link) {
      link = link->next;
      JSMapRecord* record = list_entry(link, JSMapRecord, link);
      if (!record->empty && transfer_number(s, TRUE)) transfer_value(s, &record->key);
    }
    transfer_number(s, FALSE);
    return;
  }
  while (transfer_number(s, 0)) {
    JSValue key = JS_UNDEFINED;
    transfer_value(s, &key);
    JSMapRecord* record = map_find_record(s->ctx, map, key);
    JS_FreeValue(s->ctx, key);
    if (!record || &record->link == link) continue;
    list_del(&record->link);
    list_add(&record->link, link);
    link = &record->link;
    iterator->cur_record = record;
  }
  if (iterator->cur_record) retain_record(iterator->cur_record);
}

static void transfer_for_in(Snapshot* s, JSForInIterator* iterator) {
  transfer_value(s, &iterator->obj);
  iterator->idx = transfer_number(s, iterator->idx);
  iterator->in_prototype_chain = transfer_number(s, iterator->in_prototype_chain);
  iterator->is_array = transfer_number(s, iterator->is_array);
  const uint32_t count = transfer_number(s, iterator->atom_count);
  if (s->restoring && !iterator->is_array)
    iterator->tab_atom = allocate(s, (count + (size_t)1) * sizeof(JSPropertyEnum));
  if (s->failed) return;
  iterator->atom_count = count;
  for (uint32_t i = 0; i < count && !iterator->is_array; i++) {
    JSPropertyEnum* name = &iterator->tab_atom[i];
    name->is_enumerable = transfer_number(s, name->is_enumerable);
    const JSAtom atom = transfer_atom(s, name->atom);
    if (s->restoring) name->atom = atom;
  }
}

static void transfer_internal_data(Snapshot* s, JSObject* p) {
  const int class_id = p->class_id;
  if (class_id == JS_CLASS_ARRAY) {
    transfer_elements(s, p);
  } else if (class_id == JS_CLASS_MAP || class_id == JS_CLASS_SET) {
    transfer_records(s, p);
  } else if (class_id == JS_CLASS_PROMISE) {
    transfer_promise(s, p->u.promise_data);
  } else if (js_class_has_bytecode(class_id)) {
    s->is_behind_script = TRUE; /* the frames of its variables wait for it, not for an event */
    for (int i = 0; i < p->u.func.function_bytecode->closure_var_count; i++)
      p->u.func.var_refs[i] = transfer_owned(s, p->u.func.var_refs[i], JS_GC_OBJ_TYPE_VAR_REF);
    p->u.func.home_object = transfer_owned(s, p->u.func.home_object, JS_GC_OBJ_TYPE_JS_OBJECT);
  } else if (class_id == JS_CLASS_ASYNC_FUNCTION_RESOLVE ||
             class_id == JS_CLASS_ASYNC_FUNCTION_REJECT) {
    p->u.async_function_data =
        transfer_owned(s, p->u.async_function_data, JS_GC_OBJ_TYPE_ASYNC_FUNCTION);
  } else if (class_id == JS_CLASS_C_FUNCTION_DATA) {
    transfer_values(s, p->u.c_function_data_record->data, p->u.c_function_data_record->data_len);
  } else if (class_id == JS_CLASS_BOUND_FUNCTION) {
    transfer_value(s, &p->u.bound_function->func_obj);
    transfer_value(s, &p->u.bound_function->this_val);
    transfer_values(s, p->u.bound_function->argv, p->u.bound_function->argc);
  } else if (class_id == JS_CLASS_ARRAY_ITERATOR || class_id == JS_CLASS_STRING_ITERATOR) {
    JSArrayIteratorData* iterator = p->u.array_iterator_data;
    transfer_value(s, &iterator->obj);
    iterator->kind = transfer_number(s, iterator->kind);
    iterator->idx = transfer_number(s, iterator->idx);
  } else if (class_id == JS_CLASS_MAP_ITERATOR || class_id == JS_CLASS_SET_ITERATOR) {
    transfer_value(s, &p->u.map_iterator_data->obj);
    p->u.map_iterator_data->kind = transfer_number(s, p->u.map_iterator_data->kind);
  } else if (class_id == JS_CLASS_FOR_IN_ITERATOR) {
    transfer_for_in(s, p->u.for_in_iterator);
  } else if (class_id == JS_CLASS_GENERATOR) {
    JSGeneratorData* generator = p->u.generator_data;
    generator->state = transfer_number(s, generator->state);
    generator->func_state = transfer_owned(s, generator->func_state, JS_GC_OBJ_TYPE_ASYNC_FUNCTION);
  }
}

/* False for the properties that allocation or transfer_elements() has already dealt with. */
static BOOL is_transferred(JSContext* ctx, JSObject* p, const JSShapeProperty* property) {
  if (property->atom == JS_ATOM_NULL || (property->flags & JS_PROP_TMASK) == JS_PROP_AUTOINIT)
    return FALSE;
  if (property->atom == JS_ATOM_Private_brand) return FALSE;
  if (p->class_id == JS_CLASS_ARRAY)
    return property->atom != JS_ATOM_length && !__JS_AtomIsTaggedInt(property->atom);
  return (property->atom != JS_ATOM_length && property->atom != JS_ATOM_name) ||
         !JS_IsFunction(ctx, JS_MKPTR(JS_TAG_OBJECT, p));
}

/* `index` is -1 when restoring. */
static void transfer_property(Snapshot* s, JSObject* p, int index) {
  const JSShapeProperty own = index >= 0 ? *property_at(p, index) : (JSShapeProperty){0};
  const JSAtom name = transfer_atom(s, own.atom);
  const int flags = transfer_number(s, own.flags);
  const JSValue object = JS_MKPTR(JS_TAG_OBJECT, p);
  int defined = 0;
  if ((flags & JS_PROP_TMASK) == JS_PROP_GETSET) {
    JSValue accessors[] = {JS_UNDEFINED, JS_UNDEFINED};
    if (index >= 0 && slot_at(p, index)->u.getset.getter)
      accessors[0] = JS_MKPTR(JS_TAG_OBJECT, slot_at(p, index)->u.getset.getter);
    if (index >= 0 && slot_at(p, index)->u.getset.setter)
      accessors[1] = JS_MKPTR(JS_TAG_OBJECT, slot_at(p, index)->u.getset.setter);
    transfer_values(s, accessors, 2);
    if (s->restoring) {
      defined = JS_DefinePropertyGetSet(s->ctx, object, name, accessors[0], accessors[1],
                                        flags & JS_PROP_C_W_E);
    }
  } else {
    JSValue value = index >= 0 ? slot_at(p, index)->u.value : JS_UNDEFINED;
    transfer_value(s, &value);
    if (s->restoring)
      defined = JS_DefinePropertyValue(s->ctx, object, name, value, flags & JS_PROP_C_W_E);
  }
  if (defined < 0) s->failed = TRUE;
  if (s->restoring) JS_FreeAtom(s->ctx, name);
}

static void transfer_properties(Snapshot* s, JSObject* p) {
  enum { MORE = 1, SEALED = 2, CONSTRUCTOR = 4, FROZEN_ARRAY = 8 };
  for (int i = 0; !s->restoring && i < property_count(p); i++) {
    if (is_transferred(s->ctx, p, property_at(p, i)) && transfer_number(s, MORE))
      transfer_property(s, p, i);
  }
  uint32_t end = (p->extensible ? 0 : SEALED) | (p->is_constructor ? CONSTRUCTOR : 0);
  if (p->class_id == JS_CLASS_ARRAY && !(property_at(p, 0)->flags & JS_PROP_WRITABLE))
    end |= FROZEN_ARRAY;
  while ((end = transfer_number(s, end)) == MORE) transfer_property(s, p, -1);
  if (!s->restoring) return;
  if ((end & FROZEN_ARRAY) && quickjs_fix(s->ctx, JS_MKPTR(JS_TAG_OBJECT, p)) < 0) s->failed = TRUE;
  p->extensible = !(end & SEALED);
  p->is_constructor = !!(end & CONSTRUCTOR);
}

static void transfer_contents(Snapshot* s, Item* item) {
  if (item_type(item) == JS_GC_OBJ_TYPE_ASYNC_FUNCTION) {
    transfer_frame(s, (JSAsyncFunctionState*)item);
  } else if (item_type(item) == JS_GC_OBJ_TYPE_VAR_REF) {
    JSVarRef* variable = (JSVarRef*)item;
    if (!variable_owner(variable)) transfer_value(s, variable_value(variable));
  } else {
    transfer_internal_data(s, (JSObject*)item);
    transfer_properties(s, (JSObject*)item);
  }
}
