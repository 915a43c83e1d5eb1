// Two times that the loader and the process share.

/** A test begins at this time, which is usual_start_date_ms in core/run/setup.h. */
export const start_ms = Date.UTC(2026, 0, 1);

/** A timer with the longest delay that Node.js allows is meant never to fire. */
export const never_ms = 2 ** 31 - 1;
