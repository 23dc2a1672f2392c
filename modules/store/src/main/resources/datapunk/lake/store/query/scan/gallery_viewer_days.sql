select case when p.floating then p.day else p.viewer_day end, count(*)
from media p
where p.stored < 9223372036854775807
group by 1
