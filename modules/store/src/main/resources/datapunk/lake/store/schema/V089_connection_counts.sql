-- counts: how complete each folder was at the end of the last sync.
alter table connection add column counts jsonb not null default '[]';
