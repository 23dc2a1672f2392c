-- smart_search: whether the lake may send search queries to this server.
alter table immich_server add column smart_search boolean not null default false;
