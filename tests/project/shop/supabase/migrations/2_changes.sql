alter table products drop column old_column;
alter table orders rename column buyer to user_id;
create unique index one_open_order on orders (user_id) where state = 'open';
create function announce() returns trigger language plpgsql as $$ begin perform pg_notify('seats', ''); return new; end $$;
create trigger announce after insert on seats for each row execute function announce();

do $$ begin
  if not exists (select 1 from pg_constraint where conname = 'cheap') then
    alter table products add constraint cheap check (price < 100);
  end if;
end $$;

create table accounts (id text primary key, credits int not null default 0, plan text, api_key text, version int not null default 0);
create table handled (id text primary key);

create table claims (email text, day date);
create unique index on claims (lower(email), day);
