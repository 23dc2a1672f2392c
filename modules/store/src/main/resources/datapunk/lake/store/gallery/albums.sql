-- The album IDs in use, and whether each album still exists.
select folder, title <> '' from photo_albums($1) where title <> '' or is_own
