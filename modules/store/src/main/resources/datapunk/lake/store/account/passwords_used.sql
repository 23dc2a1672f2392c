select exists (select from account_password)
