-- Whether the account has dismissed or finished the checklist of the first run.
alter table account add column checklist_dismissed boolean not null default false;
