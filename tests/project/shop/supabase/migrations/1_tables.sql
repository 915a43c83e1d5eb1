create type state as enum ('open', 'paid', 'closed');

create table public.products (
  id bigint generated always as identity primary key,
  name text not null unique,
  price numeric(8, 2) not null default 1.5,
  stock integer not null default 1,
  tags text[] default '{}',
  details jsonb,
  old_column text unique
);

create table orders (
  id uuid primary key default gen_random_uuid(),
  product_id bigint references products on delete cascade,
  buyer uuid references auth.users (id),
  number serial,
  state state not null default 'open',
  created_at timestamptz not null default now()
);

create table seats (hall text, seat int, holder text, primary key (hall, seat));

create function buy(product bigint) returns void language plpgsql as $$
begin
  update products set stock = stock - 1 where id = product;
end $$;

alter table orders enable row level security;
create policy "own orders" on orders for select using (auth.uid() = buyer);
