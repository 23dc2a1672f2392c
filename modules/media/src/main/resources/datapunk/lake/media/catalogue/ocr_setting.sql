select enabled, string_to_array(languages, '+'), page_millis from ocr_setting where shard_key = $1
