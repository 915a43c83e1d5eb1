// Decides whether a response reports a success. The simulator, the process and the loader use this file.

/** @typedef {{ status: number, failed?: boolean, expected?: boolean }} Status  `expected`: the request lists it */

/** @param {Status} [response] */
export const is_success = ({ status, failed, expected } = { status: 0 }) =>
  Boolean(expected) || (status >= 200 && status < 400 && !failed);

/** @param {Status} response  The status 0 means that there is no response. */
export const is_error = (response) =>
  !is_success(response) && (response.status === 0 || response.status >= 500);

/** @type {(body: string, failures: string[]) => boolean} Some endpoints refuse a request with the status 200. */
export function is_failure_body(body, failures) {
  if (failures.some((text) => body.includes(text))) return true;
  try {
    const value = JSON.parse(body);
    return value === false || value?.ok === false || value?.success === false;
  } catch {
    return false;
  }
}
