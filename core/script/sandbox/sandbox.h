// Runs code from share links in a child process that can use neither files nor the network, so
// that a memory-safety bug in QuickJS does not hand the machine to whoever wrote the link.
// The child is this same program, started again. docs/limits.md says what is covered.
#pragma once

namespace netsplit::script {

// The first thing for `main` to call. In the child it serves the parent and never returns.
void serve_if_sandbox(int count, char** words);

// As run_scripts. Once a link with code has been opened, every script that is read afterwards runs
// in the sandbox, because it may be an edited copy of that code.
void run_scripts_with_sandbox();

// True if no sandbox can be started, as on Windows, and the user has not consented to running code
// from links without one. Such code is then refused. Only the first call starts a child process.
bool link_code_needs_consent();

// Records that consent until the program ends. A sandbox is still used if one can be started.
void trust_link_code();

// The user did not consent. The refused code has not run and stays refused, and other scripts run
// again until the next link with code.
void decline_link_code();

}  // namespace netsplit::script
