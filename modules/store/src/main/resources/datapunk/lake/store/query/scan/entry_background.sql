select mail_millis(t), id from background_items($1, $2, $3)
