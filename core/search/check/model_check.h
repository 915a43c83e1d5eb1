// A timed or untimed model check in progress.
#pragma once

#include <utility>

#include "core/search/check/check.h"
#include "core/search/check/checked_protocol.h"
#include "core/search/explorer/search_control.h"

namespace netsplit::check {

// The referenced objects must outlive the check. Its memory limit is the one in the options.
struct CheckInputs {
  const CheckedProtocol& protocol;
  const Setup& setup;
  const CheckOptions& options;
  const SearchControl& control;
  ReportProgress on_progress;  // may be empty
};

class ModelCheck : public StepwiseSearch<Result<CheckReport>> {
 protected:
  explicit ModelCheck(CheckInputs inputs)
      : protocol_(inputs.protocol),
        setup_(inputs.setup),
        options_(inputs.options),
        control_(inputs.control),
        on_progress_(std::move(inputs.on_progress)) {}

  // Reports the progress, and returns false if the check must stop.
  bool may_continue(const Progress& progress) const {
    if (on_progress_) on_progress_(progress);
    return !control_.should_stop();
  }

  // Whether a simulated run may have violated a liveness property only because it ended too early.
  // Requires: the run has ended.
  bool may_recover(const Session& run, std::size_t property) const;

  const CheckedProtocol& protocol_;
  const Setup& setup_;
  const CheckOptions& options_;
  const SearchControl& control_;

 private:
  ReportProgress on_progress_;
};

}  // namespace netsplit::check
