window.YTD.direct_messages.part0 = [
  {"dmConversation": {"conversationId": "11-22", "messages": [
    {"messageCreate": {"id": "902", "senderId": "22", "recipientId": "11", "text": "Fish &amp; chips?", "createdAt": "2023-04-02T10:00:05.120Z",
      "mediaUrls": ["https://ton.twitter.com/dm/902/901/Xr.png"], "reactions": [{"senderId": "11", "reactionKey": "agree"}]}},
    {"messageCreate": {"id": "900", "senderId": "11", "recipientId": "22", "text": "Lunch?", "createdAt": "2023-04-02T10:00:00.000Z"}}]}},
  {"dmConversation": {"conversationId": "7-11", "messages": [
    {"messageCreate": {"id": "800", "senderId": "7", "recipientId": "11", "text": "Hello", "createdAt": "2023-04-01T09:00:00.000Z"}}]}}
]
