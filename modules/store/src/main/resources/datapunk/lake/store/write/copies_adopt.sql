select media_adopt(?, ?)
