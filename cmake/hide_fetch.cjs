// Preloaded into Node for programs built by Emscripten before 3.1.14. If a global fetch exists, they
// pass it the path of their .wasm file, which fails.
Reflect.deleteProperty(globalThis, 'fetch');
