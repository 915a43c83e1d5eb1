-- The roles, schemas and privileges that a Supabase database has before the project's migrations.
-- The tables of auth and storage have only the columns that migrations and policies commonly use.
CREATE ROLE anon;
CREATE ROLE authenticated;
CREATE ROLE service_role BYPASSRLS;
CREATE ROLE authenticator NOINHERIT IN ROLE anon, authenticated, service_role;
CREATE ROLE supabase_admin;
CREATE ROLE supabase_auth_admin;
CREATE ROLE supabase_storage_admin;
CREATE ROLE dashboard_user;
GRANT anon, authenticated, service_role, authenticator, supabase_admin, supabase_auth_admin,
  supabase_storage_admin, dashboard_user TO postgres WITH ADMIN OPTION;
ALTER ROLE postgres BYPASSRLS;

CREATE SCHEMA extensions AUTHORIZATION postgres;
CREATE EXTENSION pgcrypto SCHEMA extensions;
CREATE EXTENSION "uuid-ossp" SCHEMA extensions;
ALTER DATABASE postgres SET search_path = "$user", public, extensions;
SET search_path = "$user", public, extensions;

SET ROLE postgres;
CREATE SCHEMA auth;
CREATE SCHEMA storage;
GRANT USAGE ON SCHEMA public, extensions, auth, storage TO anon, authenticated, service_role;
ALTER DEFAULT PRIVILEGES IN SCHEMA public, storage
  GRANT ALL ON TABLES TO anon, authenticated, service_role;
ALTER DEFAULT PRIVILEGES IN SCHEMA public GRANT ALL ON SEQUENCES TO anon, authenticated, service_role;
ALTER DEFAULT PRIVILEGES IN SCHEMA public GRANT ALL ON FUNCTIONS TO anon, authenticated, service_role;

-- Publishing deletions would keep a table without a primary key from being restored.
CREATE PUBLICATION supabase_realtime WITH (publish = 'insert');

CREATE TABLE auth.users (
  id uuid PRIMARY KEY, instance_id uuid, aud varchar(255), role varchar(255),
  email varchar(255) UNIQUE, phone text UNIQUE, encrypted_password varchar(255),
  raw_app_meta_data jsonb, raw_user_meta_data jsonb, is_super_admin boolean,
  is_anonymous boolean NOT NULL DEFAULT false, email_confirmed_at timestamptz,
  phone_confirmed_at timestamptz, confirmed_at timestamptz, invited_at timestamptz,
  last_sign_in_at timestamptz, banned_until timestamptz, created_at timestamptz,
  updated_at timestamptz, deleted_at timestamptz);
CREATE FUNCTION auth.jwt() RETURNS jsonb STABLE
  RETURN nullif(current_setting('request.jwt.claims', true), '')::jsonb;
CREATE FUNCTION auth.uid() RETURNS uuid STABLE RETURN (auth.jwt() ->> 'sub')::uuid;
CREATE FUNCTION auth.role() RETURNS text STABLE RETURN auth.jwt() ->> 'role';
CREATE FUNCTION auth.email() RETURNS text STABLE RETURN auth.jwt() ->> 'email';

CREATE TABLE storage.buckets (
  id text PRIMARY KEY, name text NOT NULL UNIQUE, owner uuid, owner_id text,
  public boolean DEFAULT false, avif_autodetection boolean DEFAULT false, file_size_limit bigint,
  allowed_mime_types text[], created_at timestamptz DEFAULT now(), updated_at timestamptz DEFAULT now());
CREATE TABLE storage.objects (
  id uuid PRIMARY KEY DEFAULT gen_random_uuid(), bucket_id text REFERENCES storage.buckets,
  name text, owner uuid, owner_id text, metadata jsonb, user_metadata jsonb,
  path_tokens text[] GENERATED ALWAYS AS (string_to_array(name, '/')) STORED,
  created_at timestamptz DEFAULT now(), updated_at timestamptz DEFAULT now());
ALTER TABLE storage.buckets ENABLE ROW LEVEL SECURITY;
ALTER TABLE storage.objects ENABLE ROW LEVEL SECURITY;
CREATE FUNCTION storage.foldername(name text) RETURNS text[] IMMUTABLE
  RETURN trim_array(string_to_array(name, '/'), 1);
CREATE FUNCTION storage.filename(name text) RETURNS text IMMUTABLE RETURN split_part(name, '/', -1);
CREATE FUNCTION storage.extension(name text) RETURNS text IMMUTABLE RETURN split_part(name, '.', -1);
RESET ROLE;
