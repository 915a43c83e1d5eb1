CREATE TYPE "Plan" AS ENUM ('FREE', 'PRO');
CREATE TABLE "User" (id text PRIMARY KEY, email text UNIQUE, credits int NOT NULL DEFAULT 0, balance decimal(10, 2) NOT NULL DEFAULT 0,
  score double precision, plan "Plan" NOT NULL DEFAULT 'FREE', data jsonb, tags text[], "expiresAt" timestamp(3));
CREATE TABLE "Profile" ("userId" text PRIMARY KEY REFERENCES "User" ON DELETE RESTRICT, name text NOT NULL DEFAULT 'none');
CREATE TABLE "Order" (id text PRIMARY KEY, total int, "userId" text REFERENCES "User" ON DELETE SET NULL);
CREATE TABLE "Item" ("orderId" text REFERENCES "Order" ON DELETE CASCADE, sku text, quantity int NOT NULL DEFAULT 1, PRIMARY KEY ("orderId", sku))
