"""WeChat's emoji, which are pasted as their names in square brackets: [玫瑰], [Rose]."""

import re

_NAMES = """
微笑 撇嘴 色 发呆 得意 流泪 害羞 闭嘴 睡 大哭 尴尬 发怒 调皮 呲牙 惊讶 难过 酷 囧
抓狂 吐 偷笑 愉快 白眼 傲慢 困 惊恐 流汗 憨笑 悠闲 奋斗 咒骂 疑问 嘘 晕 衰 骷髅
敲打 再见 擦汗 抠鼻 鼓掌 坏笑 左哼哼 右哼哼 哈欠 鄙视 委屈 快哭了 阴险 亲亲 可怜
笑脸 脸红 破涕为笑 恐惧 失望 无语 嘿哈 捂脸 奸笑 机智 皱眉 耶 吃瓜 加油 汗 天啊
社会社会 旺柴 好的 打脸 哇 翻白眼 666 让我看看 叹气 苦涩 裂开 嘴唇 爱心 心碎 拥抱
强 弱 握手 胜利 抱拳 勾引 拳头 合十 啤酒 咖啡 蛋糕 西瓜 玫瑰 凋谢 菜刀 炸弹 便便
月亮 太阳 庆祝 礼物 红包 發 福 烟花 爆竹 猪头 跳跳 发抖 转圈 愛心 強 太陽 擁抱 勝利
Smile Grimace Drool Scowl CoolGuy Sob Shy Silent Sleep Cry Awkward Angry Tongue Grin Surprise
Frown Blush Scream Puke Chuckle Joyful Slight Smug Drowsy Panic Sweat Laugh Commando Determined
Scold Shocked Shhh Dizzy Toasted Skull Hammer Wave Bye Speechless NosePick Clap Trick Yawn
Pooh-pooh Shrunken TearingUp Sly Kiss Whimper Happy Flushed Lol Terror LetDown Duh Hey Facepalm
Smirk Smart Concerned Yeah! Onlooker GoForIt Sweats OMG Emm Respect Doge NoProb MyBad Wow Boring
Awesome LetMeSee Sigh Broken Lips Heart BrokenHeart Hug ThumbsUp ThumbsDown Shake Peace Salute
Fight Beckon Fist OK Worship Beer Coffee Cake Watermelon Rose Wilt Cleaver Bomb Poop Moon Sun
Party Gift Packet Rich Blessing Fireworks Firecracker Pig Waddle Tremble Twirl
"""
"""生病, Sick and Hurt are left out: on a sign-up list they may be remarks."""

TEXT_EMOJI = re.compile(rf"\[(?:{'|'.join(_NAMES.split())})\]", re.IGNORECASE)
