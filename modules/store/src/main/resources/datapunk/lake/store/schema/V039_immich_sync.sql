-- has_edits: the server's version has edited previews. missing_permissions: optional ones that the key lacks.
-- fingerprint: the server's count and stacks at the last sync. While it is empty, the next sync compares all assets.
alter table immich_server
    add column has_edits           boolean not null default false,
    add column missing_permissions text[]  not null default '{}',
    add column fingerprint         text    not null default '';

-- Corrects file times, hidden people and stacks at once, and adds assets that paging has skipped.
update immich_server set attempted = null, compared = null;
