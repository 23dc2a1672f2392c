-- PostgreSQL starts a new timeline with every promotion and point-in-time recovery. Null where it cannot be read.
create function lake_timeline() returns bigint language plpgsql as $$
begin
    return ('x' || left(pg_walfile_name(pg_current_wal_lsn()), 8))::bit(32)::bigint;
exception when insufficient_privilege or feature_not_supported or object_not_in_prerequisite_state then
    return null;
end
$$;

-- The timeline that the lake last ran on. Another one means that commits may have been discarded.
alter table lake add column timeline bigint;
update lake set timeline = lake_timeline();

-- The generations that were skipped on new timelines, as pairs of the last one before and the first one after.
-- Whoever has seen one in between has seen a discarded commit.
alter table generation add column skipped bigint[] not null default '{}';

-- Events are stored under consecutive numbers. Their public ids jump on a new timeline, so that no id is used twice:
-- the event jump_numbers[k] has the id jump_ids[k]. Before the first jump, numbers and ids are equal.
alter table event_log
    add column jump_numbers bigint[] not null default '{}',
    add column jump_ids     bigint[] not null default '{}';

create function event_id(l event_log, number bigint) returns bigint language sql immutable as $$
    select number + coalesce(l.jump_ids[width_bucket(number, l.jump_numbers)]
                             - l.jump_numbers[width_bucket(number, l.jump_numbers)], 0)
$$;

-- For a skipped id, the number of the last event before the jump.
create function event_number(l event_log, id bigint) returns bigint language sql immutable as $$
    select least(id - coalesce(l.jump_ids[width_bucket(id, l.jump_ids)]
                               - l.jump_numbers[width_bucket(id, l.jump_ids)], 0),
                 l.jump_numbers[width_bucket(id, l.jump_ids) + 1] - 1)
$$;
