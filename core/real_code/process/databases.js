// The clients of databases, above all of those that Netsplit does not run.

/** @type {[string, RegExp][]} Each expression matches the name of a package, and the calls of its replacement. */
export const unsupported_databases = [
  ['Mongoose', /^mongoose([/.]|$)/],
  ['MongoDB', /^mongodb([/.]|$)/],
  ['Firestore', /^(firebase(-admin)?([/.]default)?[/.]|@google-cloud\/)firestore([/.]|$)/],
  ['Firebase Realtime Database', /^firebase(-admin)?([/.]default)?[/.]database([/.]|$)/],
  ['DynamoDB', /^(@aws-sdk\/(client|lib)-dynamodb|dynamoose)([/.]|$)/],
  ['Convex', /^convex([/.]|$)/],
  ['MySQL', /^(mysql2?|@planetscale\/database)([/.]|$)/],
  ['SQL Server', /^mssql([/.]|$)/],
  ['SQLite', /^((better-)?sqlite3|@libsql\/client)([/.]|$)/],
];

/** @param {string} name  of a package or of a call */
export const database_of = (name) =>
  unsupported_databases.find(([, expression]) => expression.test(name))?.[0];

const supported_clients =
  /^(pg|postgres|knex|kysely|drizzle-orm|@prisma\/client|@neondatabase\/serverless|@vercel\/(postgres|kv)|@supabase\/supabase-js|(io|@upstash\/)?redis)(\/|$)/;

/** @param {string} name  of a package */
export const is_store = (name) => supported_clients.test(name) || database_of(name) !== undefined;

export const database_advice = 'the supported databases are PostgreSQL and Redis';
