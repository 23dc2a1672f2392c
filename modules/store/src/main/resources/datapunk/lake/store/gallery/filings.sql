-- The corrections that add some items ($2) to albums or the favourites, or remove them, the oldest first.
select stored, item, album, is_included from photo_filings($1) where item = any ($2::uuid[]) order by number
