-- Where each data folder was at its last start: as configured, and with symbolic links resolved.
create table data_folder (
    id    text   primary key,
    paths text[] not null
);

-- A path after a folder has moved, which now has these entries. Both folders end with a slash.
create function moved_path(path text, former text, present text, entries text[]) returns text
language sql immutable as $$
    select case when starts_with(path, former) and split_part(substr(path, length(former) + 1), '/', 1) = any (entries)
                then present || substr(path, length(former) + 1)
                else path end
$$;
