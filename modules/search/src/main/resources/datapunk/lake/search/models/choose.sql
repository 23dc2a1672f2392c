update lake set search_model = $1
