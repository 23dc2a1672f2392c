-- The IDs of the sleeping places that the owner has chosen to show in a link. It hides all others.
alter table share_link add column shown_places text[] not null default '{}';
