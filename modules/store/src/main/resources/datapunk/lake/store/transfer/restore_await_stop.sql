-- The connections of a lake that has just stopped can take a moment to end.
do $$
begin
    for attempt in 1..20 loop
        perform pg_stat_clear_snapshot();
        exit when not exists (
            select from pg_stat_activity
            where datname = current_database() and application_name ~ '^lake(?!-writer)');
        perform pg_sleep(0.1);
    end loop;
end
$$
