// The clients of databases that Netsplit does not simulate.

/** @type {[string, RegExp][]} Each expression matches the name of a package, and the calls of its replacement. */
export const unsupported_databases = [
  ['Drizzle', /^drizzle-orm([/.]|$)/], ['Mongoose', /^mongoose([/.]|$)/], ['MongoDB', /^mongodb([/.]|$)/],
  ['Firestore', /^(firebase(-admin)?([/.]default)?[/.]|@google-cloud\/)firestore([/.]|$)/],
  ['Firebase Realtime Database', /^firebase(-admin)?([/.]default)?[/.]database([/.]|$)/],
  ['DynamoDB', /^(@aws-sdk\/(client|lib)-dynamodb|dynamoose)([/.]|$)/], ['Convex', /^convex([/.]|$)/],
  ['SQL text', /^(pg|postgres|mysql2?|(better-)?sqlite3|mssql|knex|kysely|sequelize|typeorm)([/.]|$)/],
  ['SQL text', /^@(neondatabase\/serverless|vercel\/postgres|libsql\/client|planetscale\/database)([/.]|$)/],
];

/** @param {string} name  of a package or of a call */
export const database_of = (name) => unsupported_databases.find(([, expression]) => expression.test(name))?.[0];

export const database_advice = 'the supported database clients are Prisma, supabase-js, ioredis, redis and @upstash/redis';
