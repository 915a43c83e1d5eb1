/* Reports what a script's own code does while it runs. The code of the runtime and of the built-in
   parts is not reported. A built-in function acts for the code that has called it. */
#pragma once

#include <quickjs.h>

/* NOLINTBEGIN(modernize-use-using): it is C. */
#ifdef __cplusplus
extern "C" {
#endif

typedef enum {
  QUICKJS_CALL,       /* `object` is the function, and `values` are the arguments */
  QUICKJS_READ,       /* of a watched name, or of a large number; `values` has the result */
  QUICKJS_WRITE,      /* to a field, an element or an entry */
  QUICKJS_ITERATION,  /* over a Map, a Set or an object's keys, but not to copy the object */
  QUICKJS_COMPARISON, /* of nodes or tokens, or of an object with itself; `values` has both */
} QuickjsAccessKind;

/* The values are borrowed. */
typedef struct {
  QuickjsAccessKind kind;
  JSValueConst object;
  JSAtom name;
  const JSValue* values;
  int count;
} QuickjsAccess;

/* The callback must not run a script. */
typedef void QuickjsOnAccess(JSContext* ctx, const QuickjsAccess* access);

typedef struct {
  QuickjsOnAccess* callback;
  const char* script_file; /* the names of the script's own files end with this */
  int reports_calls;
  int reports_writes; /* and the comparisons of an object with itself */
  /* Indexed by the last bits of an atom, so the callback also gets some other names. */
  uint8_t names[256];
} QuickjsWatch;

/* The context's settings, which may be changed at any time. */
QuickjsWatch* quickjs_watch(JSContext* ctx);

int quickjs_is_script_function(JSContext* ctx, JSValueConst function);
/* Whether the runtime or a built-in part has defined the function in JavaScript. */
int quickjs_is_runtime_function(JSContext* ctx, JSValueConst function);

/* Identifies the instruction that the script's innermost function is running; null if there is
   none. The result is cheaper than a line number, and stays valid as long as the context. */
const void* quickjs_script_instruction(JSContext* ctx);

/* The last step of an expression whose value a function may return. */
typedef struct {
  enum { QUICKJS_LITERAL, QUICKJS_VARIABLE, QUICKJS_FIELD, QUICKJS_CALL_RESULT } kind;
  JSAtom name;             /* of the field or the method, if there is one */
  const void* instruction; /* as quickjs_script_instruction() identifies it */
  int is_conditional;      /* the function has a branch */
} QuickjsResult;

/* Returns whether `test` accepts a result of the function. Comparisons, numbers, booleans and null
   are left out. A text, an object and a thrown value all count as literals.
   Requires: the function is the script's own. */
typedef int QuickjsTestResult(void* to, const QuickjsResult* result);
int quickjs_has_result(JSValueConst function, QuickjsTestResult* test, void* to);

#ifdef __cplusplus
}
#endif
/* NOLINTEND(modernize-use-using) */
