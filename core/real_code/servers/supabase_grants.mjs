// Supabase used to grant every new table to the roles of its API, as supabase.sql does. Since 30 October
// 2026, it does so in no hosted project, but the older tables keep their grants. The name of a migration
// tells which rule applies to its tables. Source: Supabase's changelog, entry 45329.

import { basename } from 'node:path';

/** @typedef {import('../project/migrations.mjs').Migration} Migration */

const first_day_without_grants = '20261030';
const roles = 'anon, authenticated, service_role';

/** @param {Migration} migration */
const is_recent = ({ file }) =>
  (/^(20\d{6})\d{6}_/.exec(basename(file))?.[1] ?? '') >= first_day_without_grants;

export class DefaultGrants {
  #are_revoked = false;
  #owner;
  #migrations;

  /**
   * @param {import('./postgres_server.mjs').Client} owner
   * @param {Migration[]} migrations
   */
  constructor(owner, migrations) {
    this.#owner = owner;
    this.#migrations = migrations;
  }

  /** @type {(verb: string, preposition: string) => Promise<void>} */
  async #change(verb, preposition) {
    for (const objects of ['TABLES', 'SEQUENCES'])
      await this.#owner.query(
        `ALTER DEFAULT PRIVILEGES IN SCHEMA public ${verb} ALL ON ${objects} ${preposition} ${roles}`,
      );
  }

  /** @type {(migration: Migration, is_guess: boolean) => Promise<void>} */
  async prepare(migration, is_guess) {
    if (is_guess) return this.restore();
    if (this.#are_revoked || !is_recent(migration)) return undefined;
    this.#are_revoked = true;
    return this.#change('REVOKE', 'FROM');
  }

  /** A table that `new` guesses exists in production, and so has its grants. */
  async restore() {
    if (this.#are_revoked) await this.#change('GRANT', 'TO');
    this.#are_revoked = false;
  }

  assumptions() {
    const older = this.#migrations
      .filter((one) => !is_recent(one))
      .map(({ sql }) => sql)
      .join('\n');
    if (!/\bcreate\s+table\b/i.test(older) || /\bgrant\s+(all|select|insert|update)\b/i.test(older))
      return [];
    return [
      'the tables are granted to the API, which Supabase no longer does for a new table without GRANT',
    ];
  }
}
