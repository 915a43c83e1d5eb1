// The time at which a test begins, which is usual_start_date_ms in core/run/setup.h.

export const start_ms = Date.UTC(2026, 0, 1);
