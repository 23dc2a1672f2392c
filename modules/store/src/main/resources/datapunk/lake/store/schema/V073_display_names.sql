-- Not unique: a restore or a move must not fail because of it, and a refusal would reveal the names of other members.
alter table account add column display_name text;
