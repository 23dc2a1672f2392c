-- A file whose statements were left out of its documents or notes has money, although it has no payment. An import with
-- money therefore reads it again.
create or replace function selected_counts(observations jsonb, elements jsonb) returns jsonb language plpgsql stable as $$
declare
    counts jsonb := move_count(observations, 'memory', 'media', (elements ->> 'albums')::bigint);
    kind   text;
begin
    foreach kind in array '{app_use,note,device_state,document}'::text[] loop
        counts := move_count(counts, kind, 'place', (elements ->> ('#places:' || kind))::bigint);
    end loop;
    return case when elements ? '#unwanted-statements' then '{"payment": 0}' || counts else counts end;
end
$$;
