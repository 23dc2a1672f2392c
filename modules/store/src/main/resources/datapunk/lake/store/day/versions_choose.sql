select distinct c.day, mail_millis(c.t_start), mail_millis(c.t_end)
from (select s from editable_stream s where shard_key = ? and id = ? offset 0) e, choose_versions(e.s, ?::int[]) c
