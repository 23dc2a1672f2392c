-- Working out everything takes at most a twentieth of the time, however often some days change.
update timeline
set due = least(due, now() + greatest(?::bigint, 20 * seconds) * interval '1 second')
where shard_key = ?
