-- Counts the photos of some spans ($2) again.
select from count_photos($1, $2::int[])
