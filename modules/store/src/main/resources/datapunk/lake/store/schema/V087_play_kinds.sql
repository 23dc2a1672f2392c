-- Music and films can be left out or removed separately, but are stored and counted as one kind; see PlayKind.
create function stored_kind(selected text) returns text language sql immutable as $$
    select case when selected in ('music', 'films') then 'watch' else selected end
$$;
