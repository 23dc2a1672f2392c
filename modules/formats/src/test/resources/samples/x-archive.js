window.YTD.tweets.part0 = [
  {"tweet": {"id_str": "1642468000000000001", "created_at": "Sun Apr 02 10:28:04 +0000 2023", "favorite_count": "3",
    "full_text": "@ben Tea &amp; cake &lt;3 https://t.co/a1 https://t.co/b2", "in_reply_to_status_id_str": "1642460000000000000",
    "geo": {"type": "Point", "coordinates": ["35.01", "135.77"]}, "place": {"full_name": "Kyoto"}, "retweeted": false,
    "entities": {"user_mentions": [{"name": "Ben Okafor", "screen_name": "ben"}],
      "urls": [{"url": "https://t.co/a1", "expanded_url": "https://example.org/tea"}]},
    "extended_entities": {"media": [{"media_url_https": "https://pbs.twimg.com/media/Fs1.jpg"},
      {"media_url_https": "https://pbs.twimg.com/thumb/t.jpg", "video_info": {"variants": [
        {"bitrate": "832000", "url": "https://video.twimg.com/best.mp4?tag=12"}, {"url": "https://video.twimg.com/all.m3u8"}]}}]}}},
  {"tweet": {"id_str": "1642100000000000002", "created_at": "Sat Apr 01 08:00:00 +0000 2023", "full_text": "RT @ben: Spring is here"}}
]
