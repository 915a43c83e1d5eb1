// Interpreters for an engine that is another program: the far end of remote_interpreter.h.
#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <string>
#include <string_view>
#include <utility>

#include "core/script/wire/remote_interpreter.h"

namespace netsplit::script {

class InterpreterService {
 public:
  // `engine` leads to answer_interpreter.
  explicit InterpreterService(Channel engine) : engine_(std::move(engine)) {}

  std::string answer(std::string_view call);

 private:
  Channel engine_;
  std::map<std::int64_t, std::unique_ptr<Interpreter>> scripts_;
};

}  // namespace netsplit::script
