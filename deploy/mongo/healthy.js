// Health check: passes if the server accepts writes from root. It also creates the single-node
// replica set and root, whichever is missing, so a first start may be interrupted at any point.
const admin = db.getSiblingDB("admin");
const password = process.env.MONGO_INITDB_ROOT_PASSWORD;
let signedIn = true;
try {
  admin.auth("root", password);
} catch (refused) {
  signedIn = false;
}
if (!db.hello().setName) {
  rs.initiate({ _id: "kindhours", members: [{ _id: 0, host: "mongo:27017" }] });
  for (let tries = 0; tries < 50 && !db.hello().isWritablePrimary; tries++) sleep(100);
}
if (!db.hello().isWritablePrimary) quit(1);
if (!signedIn) {
  try {
    // MongoDB allows this only from localhost, and only while it has no users.
    admin.createUser({ user: "root", pwd: password, roles: ["root"] });
  } catch (error) {
    if (error.codeName !== "Unauthorized") throw error;
    print("MONGO_ROOT is not the password of this volume's database. Put the earlier .env back.");
    quit(1);
  }
}
