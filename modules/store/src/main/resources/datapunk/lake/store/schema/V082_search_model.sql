-- The embedding model that the administrator chose: empty for the bundled one, and null before the first choice.
alter table lake add search_model text;
