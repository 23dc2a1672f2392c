select clear_messages_of_items(?)
