// Sets up the comparison for a project whose programs are running, and makes the runs without faults
// that come before any search.

import { Judge } from '../comparison/judge.mjs';
import { References } from '../comparison/references.mjs';
import { survey, writing_refusals } from '../comparison/survey.mjs';
import { variations_of } from '../comparison/variations.mjs';
import { start_ms } from '../process/start_time.js';
import { accepted_names } from '../test_file/test_options.mjs';
import { InputError } from './input.mjs';
import { parts_left_out } from './left_out.mjs';

/** @typedef {import('./project_host.mjs').ProjectHost} ProjectHost */
/**
 * @typedef {object} Project
 * @property {import('../test_file/test_options.mjs').Options} options
 * @property {ReturnType<typeof import('./project_script.mjs').description_of>} description
 * @property {ReturnType<typeof import('../test_file/stripe_model.mjs').stripe_history>} stripe
 * @property {string} root
 * @property {import('./bundle.mjs').Bundle} bundle
 * @property {import('./prisma_schema.mjs').Schema | null} prisma_schema
 * @property {Awaited<ReturnType<ProjectHost['add_postgres']>>} [postgres]
 * @property {string} [redis]
 */

/** @type {(project: Project) => number[]} As in simulation/users.js and simulation/provider.js. */
const start_times_ms = ({ options, description }) =>
  description.targets.map(({ created }, i) => {
    const number = i + 1;
    if (options.requests) return start_ms + 10_000 + 100 * number;
    return (created ? 1000 * created : start_ms + 60_000 * number) + 1000 * number + 10_100;
  });

/** @type {(host: ProjectHost, project: Project) => References} */
function references_for(host, project) {
  const { options, description, bundle, prisma_schema, postgres } = project;
  // A line that a report has printed may have the mask of a secret.
  const names = (/** @type {string} */ option) =>
    accepted_names(options, option).map(host.secrets.unmasked);
  const setting = {
    host,
    start_times_ms: start_times_ms(project),
    statuses: description.targets.map(({ statuses = [] }) => statuses),
    has_intervals: Boolean(host.watched?.has_writing_interval),
    stripe_versions: project.stripe.states.length,
    has_users: Boolean(options.requests),
    is_long_lived: options.process === 'long-lived',
    data: postgres?.initial,
    redis: project.redis,
  };
  return new References(setting, {
    targets: description.targets,
    accepted: {
      ignore: names('ignore'),
      mayRepeat: names('mayRepeat'),
      mayReorder: names('mayReorder'),
      failures: options.failures ?? [],
      mayFail: Boolean(options.mayFail),
    },
    update_times: (prisma_schema?.models ?? []).flatMap(({ name, fields }) =>
      fields.filter((field) => field.is_updated_at).map((field) => `${name}.${field.name}`),
    ),
    time_columns: (postgres?.catalog.tables ?? []).flatMap(({ label, columns }) =>
      columns
        .filter(({ base_type }) => /^(timestamp|date)/.test(base_type))
        .map((one) => `${label}.${one.label}`),
    ),
    store:
      ['prisma', 'supabase', 'sql', 'redis'].find((name) => bundle.clients.has(name)) ?? 'process',
  });
}

/**
 * Returns what simulation/properties.js and simulation/sender.js need to know.
 * @type {(host: ProjectHost, project: Project) => Promise<{ refusal?: string, remarks: string[][], variations?: object[], has_intervals?: boolean }>}
 */
export async function survey_project(host, project) {
  const { options, postgres } = project;
  try {
    const refusals = await writing_refusals(references_for(host, project));
    for (const { number, status } of refusals)
      project.description.targets[number - 1].statuses = [status];
    const references = references_for(host, project);
    host.judge = new Judge(references);
    const found = await survey(
      references,
      project.stripe.events.map(({ id }) => id),
    );
    host.watched?.note_always_reached((await references.plain()).reached);
    const left_out = [...parts_left_out(project.root, project.bundle), ...found.left_out];
    const untested =
      options.untested?.length > 0 ? [`no run needs to reach ${options.untested.join(', ')}`] : [];
    const remarks = {
      assumption: [
        ...(postgres?.assumptions ?? []),
        ...found.assumptions,
        ...refusals.map(
          ({ number, status }) => `request ${number} rightly gets the status ${status}`,
        ),
        ...untested,
      ],
      no_effect: found.no_effect,
      expected_code: host.watched?.unaccepted(left_out) ?? [],
    };
    return {
      has_intervals: references.setting.has_intervals,
      remarks: Object.entries(remarks).flatMap(([kind, texts]) =>
        texts.map((text) => [kind, text]),
      ),
      variations:
        options.variations === false
          ? []
          : await variations_of(references, Object.keys(options.rows ?? {})),
    };
  } catch (error) {
    if (!(error instanceof InputError)) throw error;
    return { refusal: error.message.replace(/\s+/g, ' '), remarks: [] };
  }
}
