select title from photo_albums($1) where folder = $2 and title <> ''
