// The global object `netsplitHost`, through which "netsplit/app" runs a project's code, and through
// which asIfOnce() gets its reference runs. netsplit.d.ts describes its members.
#pragma once

namespace netsplit::script {

class Machine;

void add_host_functions(Machine& machine);

}  // namespace netsplit::script
