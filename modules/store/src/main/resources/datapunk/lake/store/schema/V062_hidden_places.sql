-- The IDs of the places that a link hides. An ID is a position, so it keeps working if the place drifts or is deleted.
alter table share_link add column hidden_places text[] not null default '{}';
