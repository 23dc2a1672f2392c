-- One page. Inserted: shown.sql. $7 to $9 are the last payment of the previous page.
select t, id, feed, booked, coalesce(title, ''), coalesce(body, ''), attributes
from (%s) p
where is_selected and amount is not null
  and ($7::text is null or (booked, t, id) < ($7::text, $8::timestamptz, $9::uuid))
order by booked desc, t desc, id desc
limit $10
